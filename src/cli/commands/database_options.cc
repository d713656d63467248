#include "cli/commands/database_options.h"

#include <CLI/CLI.hpp>

#include "server/storage/storage_error.h"

namespace chepiao::app {

void add_database_options(CLI::App& command, database_arguments& a) {
  auto* const url = command.add_option(
      "--database", a.url, "PostgreSQL URL to use instead of --data; or set CHEPIAO_DATABASE");
  url->needs(
      command.add_option("--key-file", a.key_file, "key file of the cluster")->excludes("--data"));
}

void add_archive_option(CLI::App& command, database_arguments& a) {
  command.add_option("--archive", a.archive, "archive folder of the cluster, if it has one")
      ->needs("--key-file");
}

std::optional<postgres::database> database_of(database_arguments const& a) {
  if (a.key_file.empty()) {
    return std::nullopt;
  }
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread runs yet
  auto const* const inherited = std::getenv("CHEPIAO_DATABASE");
  if (a.url.empty() && (inherited == nullptr || *inherited == '\0')) {
    throw storage_error{"database_not_given", "--key-file needs --database or CHEPIAO_DATABASE",
                        "--key-file 须与 --database 或 CHEPIAO_DATABASE 同时使用"};
  }
  return postgres::database{.url = a.url.empty() ? inherited : a.url};
}

}  // namespace chepiao::app
