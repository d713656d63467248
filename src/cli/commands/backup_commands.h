#pragma once

#include <string>

#include "cli/commands/database_options.h"
#include "cli/commands/offsite_restore.h"
#include "server/settings/commands.h"

// `backup`, `verify` and `restore`, on a data folder or, if the arguments name one, on a database.

namespace chepiao::app {

struct restore_options {
  database_arguments database;
  std::string until;  // a row of the sales journal or an RFC 3339 time; empty: all
  offsite_arguments offsite;
};

int backup(backup_arguments const&, database_arguments const&);
int verify(verify_arguments, database_arguments const&);
int restore(restore_arguments const&, restore_options const&);

}  // namespace chepiao::app
