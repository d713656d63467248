#pragma once

#include <filesystem>
#include <string>

#include "cli/commands/check_restore.h"
#include "cli/commands/database_options.h"
#include "cli/commands/offsite_restore.h"
#include "server/settings/commands.h"

// `backup`, `verify` and `restore`, on a data folder or, if the arguments name one, on a database.

namespace chepiao::app {

struct restore_options {
  database_arguments database;
  std::string until;  // a row of the sales journal or an RFC 3339 time; empty: all
  offsite_arguments offsite;
  provider_arguments providers;
  bool is_rehearsal = false;
};

int backup(backup_arguments const&, database_arguments const&);
int verify(verify_arguments, database_arguments const&);
int restore(restore_arguments const&, restore_options const&);

// Throws std::runtime_error unless the folder is missing, empty or a newly formatted disk.
void require_empty_restore_target(std::filesystem::path const&);

// The last step of every restore, on a filled folder that is not in use. It records the restore,
// which moves invoice numbers on and marks a rehearsal, and only then removes kUnfinishedRestore.
// Then it asks the providers. Returns the report for the caller to print; the folder keeps it too.
[[nodiscard]] std::string finish_restore(std::filesystem::path const& data_folder,
                                         instant restored_to,
                                         restore_options const&);

}  // namespace chepiao::app
