#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "platform/db/postgres.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// The flags with which a command works on a cluster's database instead of a data folder.
struct database_arguments {
  std::string url;
  std::filesystem::path key_file;
  std::filesystem::path archive;
};

// Adds --database and --key-file to a command that has --data.
void add_database_options(CLI::App& command, database_arguments&);

// Adds --archive, after those.
void add_archive_option(CLI::App& command, database_arguments&);

// Nothing without --key-file: CHEPIAO_DATABASE alone must not redirect a command that names a
// folder. Throws storage_error if there is a key file but no URL.
std::optional<postgres::database> database_of(database_arguments const&);

}  // namespace chepiao::app
