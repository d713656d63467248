#include "cli/commands/migrate_command.h"

#include <memory>
#include <string>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/migration.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

struct migrate_arguments {
  std::filesystem::path data = "data";
  std::string to;
  std::string from;
  std::filesystem::path key_file;
  std::filesystem::path archive;
};

void print_migration(std::optional<migration_report> const& report) {
  if (!report) {
    fmt::print("an earlier run has copied and verified the data\n");
    return;
  }
  auto const& copied = report->copied;
  fmt::print(
      "copied and verified {} journal rows, {} agency journal rows, {} rows in {} tables, and {} "
      "files\n",
      copied.journal_rows, copied.agency_journal_rows, copied.rows, copied.tables, copied.files);
  if (!report->state_root.empty()) {
    fmt::print("state root {} on both sides\n", report->state_root);
  }
}

int run_migration(migrate_arguments const& a) {
  if (!a.from.empty()) {
    print_migration(migrate_to_folder({{.url = a.from}, a.key_file, a.archive}, a.data));
    fmt::print("The database is retired. Start the server with:\n  chepiao serve --data {}\n",
               a.data.string());
    return kDone;
  }
  print_migration(migrate_to_database(a.data, {{.url = a.to}, a.key_file, a.archive}));
  fmt::print(
      "{} is retired. Copy the key file to every node, and start each with:\n"
      "  chepiao serve --database URL --key-file {} --data NEW_FOLDER{}\n",
      a.data.string(), (a.key_file.empty() ? a.data / "identity.key" : a.key_file).string(),
      a.archive.empty() ? "" : " --archive " + a.archive.string());
  return kDone;
}

}  // namespace

void add_migrate(CLI::App& app, std::function<int()>& run) {
  auto const a = std::make_shared<migrate_arguments>();
  auto& command = *app.add_subcommand("migrate", "move all data between a folder and PostgreSQL");
  command.add_option("--data", a->data, "data folder")->capture_default_str();
  auto* const to = command.add_option("--to", a->to, "PostgreSQL URL of an empty database");
  auto* const key_file = command.add_option("--key-file", a->key_file,
                                            "key file of the cluster; --to creates it if needed");
  command.add_option("--from", a->from, "PostgreSQL URL of a stopped cluster's database")
      ->excludes(to)
      ->needs(key_file);
  command.add_option("--archive", a->archive, "archive folder of the cluster, if it has one");
  command.callback([a, &run] {
    if (a->to.empty() && a->from.empty()) {
      throw CLI::RequiredError{"--to or --from"};
    }
    run = [a] { return run_migration(*a); };
  });
}

}  // namespace chepiao::app
