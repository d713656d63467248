#include "cli/commands/catalog_command_line.h"

#include <string>

#include <CLI/CLI.hpp>

#include "planning/catalog_versions/version_info.h"
#include "platform/text/utf8.h"

namespace chepiao::app {

void add_activation_options(CLI::App& command, activation_arguments& a) {
  auto const is_comment = [](std::string const& text) {
    return is_utf8(text) && text.size() <= version_origin::kCommentBytesMax
               ? ""
               : "at most 1000 bytes of UTF-8";
  };
  command.add_flag("--dry-run", a.is_dry_run,
                   "show the effect on sold tickets without changing anything");
  command.add_option("--comment", a.comment, "comment to store with the new catalog version")
      ->check(CLI::Validator{is_comment, ""});
  command
      .add_option("--on-conflict", a.on_conflict,
                  "what to do with tickets that would lose their train, stop or seat")
      ->check(CLI::IsMember({"refuse", "move", "refund"}))
      ->capture_default_str();
}

void add_catalog(CLI::App& app,
                 catalog_arguments& a,
                 std::function<int()>& run,
                 import_arguments::output& print) {
  auto& group =
      *app.add_subcommand("catalog", "list, compare, roll back and export catalog versions");
  group.require_subcommand(1);
  auto const add = [&](char const* name, char const* what,
                       int (*action)(catalog_arguments const&)) -> CLI::App& {
    auto& command = *group.add_subcommand(name, what);
    command.add_option("--data", a.data, "data folder")->capture_default_str();
    command.callback([&a, &run, &print, action] {
      print = a.print;
      run = [&a, action] { return action(a); };
    });
    return command;
  };
  auto& list = add("list", "list the stored versions, newest first", list_catalog_versions);

  auto& diff = add("diff", "show what a version changed", print_catalog_difference);
  diff.add_option("version", a.version, "version number; default: the latest")
      ->check(CLI::PositiveNumber);
  diff.add_option("--from", a.from, "version to compare with; default: its parent")
      ->check(CLI::PositiveNumber);

  auto& rollback =
      add("rollback", "create a new version with the content of an earlier one", roll_back_catalog);
  rollback.add_option("version", a.version, "version number")
      ->required()
      ->check(CLI::PositiveNumber);
  add_activation_options(rollback, a.activation);

  for (auto* const command : {&list, &diff, &rollback}) {
    command->add_flag_callback(
        "--json", [&a] { a.print = import_arguments::output::json; }, "print the result as JSON");
  }

  auto& exported = add("export", "export a version as timetable files", export_catalog);
  exported.add_option("target", a.target, "new or empty folder, or a .zip file")->required();
  exported.add_option("--version", a.version, "version number; default: the latest")
      ->check(CLI::PositiveNumber);
  exported.add_option("--format", a.format, "file format")
      ->check(CLI::IsMember({"native", "gtfs"}))
      ->capture_default_str();
  exported.add_option("--site", a.site, "publisher URL for a GTFS feed")->capture_default_str();
}

}  // namespace chepiao::app
