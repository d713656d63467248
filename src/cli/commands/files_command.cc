#include "cli/commands/files_command.h"

#include <filesystem>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "platform/db/transaction.h"
#include "retail/documents/invoice_terms.h"
#include "sales/quota/quota_book.h"
#include "server/settings/exit_code.h"
#include "server/storage/file_transfer.h"
#include "server/storage/installation.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

struct files_arguments {
  std::string database;
  std::filesystem::path file;
};

int list_database_files(files_arguments const& a) {
  auto db = open_snapshot({.url = a.database}, milliseconds{10'000});
  require_installation(db);
  for (auto const& each : file_table{db}.list()) {
    fmt::print("{:>12}  {}\n", each.size, each.name);
  }
  return kDone;
}

std::string operator_file_name(std::filesystem::path const& file) {
  auto name = file.filename().string();
  if (!is_operator_file(name)) {
    throw storage_error{"file_not_editable", "only quotas.toml and invoices.toml can be changed",
                        "只能更改 quotas.toml 和 invoices.toml"};
  }
  return name;
}

// No leader writes these files, so the change may share the leader's epoch.
int change_database_files(files_arguments const& a,
                          std::function<void(file_table&)> const& change) {
  auto const where = postgres::database{.url = a.database};
  auto reader = postgres::connect(where, {.is_read_only = true});
  require_active(require_installation(reader));
  auto db = connect_files_writer({.where = where, .epoch = files_epoch(reader)});
  auto all = transaction{db};
  auto table = file_table{db};
  change(table);
  all.commit();
  fmt::print("done; restart the nodes one by one to apply it\n");
  return kDone;
}

// A file that does not load would keep every node from starting.
int put_database_file(files_arguments const& a) {
  auto const name = operator_file_name(a.file);
  auto const folder = canonical(absolute(a.file).parent_path());
  if (!exists(a.file)) {
    throw std::runtime_error{"there is no file " + a.file.string()};
  }
  if (name == "quotas.toml") {
    quota_book::load(a.file);
  } else {
    invoice_terms::load(a.file);
  }
  return change_database_files(a, [&](file_table& table) { upload_file(table, folder, name); });
}

int remove_database_file(files_arguments const& a) {
  auto const name = operator_file_name(a.file);
  return change_database_files(a, [&](file_table& table) { table.remove(name); });
}

}  // namespace

void add_files(CLI::App& app, std::function<int()>& run) {
  auto const a = std::make_shared<files_arguments>();
  auto& group = *app.add_subcommand("files", "manage the files in a cluster's database");
  group.require_subcommand(1);
  auto const add = [&](char const* name, char const* what,
                       int (*action)(files_arguments const&)) -> CLI::App& {
    auto& command = *group.add_subcommand(name, what);
    command.add_option("--database", a->database, "PostgreSQL URL of the cluster")
        ->envname("CHEPIAO_DATABASE")
        ->required();
    command.callback([a, &run, action] { run = [a, action] { return action(*a); }; });
    return command;
  };
  add("list", "list the files and their sizes", list_database_files);
  add("put", "store quotas.toml or invoices.toml", put_database_file)
      .add_option("file", a->file, "path of quotas.toml or invoices.toml")
      ->required();
  add("remove", "remove quotas.toml or invoices.toml", remove_database_file)
      .add_option("name", a->file, "file name")
      ->required();
}

}  // namespace chepiao::app
