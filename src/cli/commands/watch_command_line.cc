#include <CLI/CLI.hpp>

#include "cli/commands/watch_channels.h"
#include "cli/commands/watch_commands.h"

namespace chepiao::app {
namespace {

using action = int (*)(watch_arguments const&);

void add_new_job(CLI::App& command, watch_arguments& a) {
  auto& job = a.job;
  auto& way = job.ways.emplace_back();
  command.add_option("name", a.name, "what you call it")->required();
  command.add_option("--from", way.from, "station")->required();
  command.add_option("--to", way.to, "station")->required();
  command.add_option("--date", a.dates, "2026-12-24; any of several will do")->required();
  command.add_option("--class", job.classes, "second, hard_sleeper ...; the best liked first")
      ->required();
  command.add_option_function<std::vector<std::string>>(
      "--person",
      [&job](auto const& names) {
        for (auto const& name : names) {
          job.people.push_back(upstream::person_of_argument(name));
        }
      },
      "as the account lists them; for namesakes, NAME:child or NAME:END_OF_DOCUMENT_NUMBER");
  command.add_option("--seat", job.places,
                     "window, aisle, middle, lower, upper: for one person after the other");
  command.add_option("--train", job.trains, "only these, best first; 'G*' is any G train");
  command.add_option("--not-train", job.not_trains);
  command.add_option("--leaves-from", a.leaves_from, "08:00");
  command.add_option("--leaves-until", a.leaves_until,
                     "12:00; if before --leaves-from, on the next morning");
  command.add_option("--price-max", a.price_max, "yuan, of an adult's ticket");
  command.add_option("--fewest", job.fewest,
                     "buy for the first so many, where there is no room for all");
  command.add_option("--account", job.accounts, "by whom it may be ordered");
  command.add_option("--begins", a.begins, "'2026-12-10 09:00': when the sale opens");
  command.add_option("--group", job.group, "once one of a group is ordered, the others end");
  command.add_flag("--longer", job.may_be_longer, "a ticket for some stops more will do, too");
  command.add_flag("--changes", job.may_change,
                   "so will a change of trains, where there is nothing else");
  command.add_flag("--waitlist", job.may_wait, "join the waitlist, too, when there is nothing");
  command.add_flag("--only-tell", job.only_tell, "order nothing");
  command.add_flag("--dry", job.is_dry, "go through everything but the order itself");
}

}  // namespace

void add_watch(CLI::App& app, watch_arguments& a, std::function<int()>& run) {
  auto& group = *app.add_subcommand(
      "watch",
      "get tickets for yourself at hosts that speak the 12306 wire: docs/clients/watch-client.md");
  group.require_subcommand(1);
  group.fallthrough();  // --folder is understood after "run", too
  group.add_option("--folder", a.folder, "where its TOML files are")->capture_default_str();
  auto const add = [&](char const* name, char const* what, action does) -> CLI::App& {
    auto& command = *group.add_subcommand(name, what);
    command.callback([&a, &run, does] { run = [&a, does] { return does(a); }; });
    return command;
  };
  add("run", "look for seats and order them, until it is stopped", run_assistant);
  add_new_job(add("create", "a new job", create_watch), a);
  add("list", "the jobs, and what became of them", list_watches);
  auto& log = add("log", "what happened", show_watch_log);
  log.add_option("name", a.name, "of a job or an account");
  log.add_option("--lines", a.log_lines, "how many of the last lines to show")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  add("stop", "a job looks no longer", stop_watch).add_option("name", a.name)->required();
  add("restart", "a job that has ended looks again, and may order again", restart_watch)
      .add_option("name", a.name)
      ->required();
  add("import", "take a watch file, or another assistant's env.py, into the folder", import_watches)
      .add_option("file", a.file)
      ->required()
      ->check(CLI::ExistingFile);
  add("convert", "print another assistant's env.py as a watch file; nothing in it is run",
      convert_watches)
      .add_option("file", a.file)
      ->required()
      ->check(CLI::ExistingFile);
  add("sign-in", "show a new code to scan, now, also in a message", sign_in_at_host)
      .add_option("account", a.name)
      ->required();
  auto& answer = add("answer", "what a host sent to your phone", answer_host);
  answer.add_option("account", a.name)->required();
  answer.add_option("code", a.text)->required();
  add("test", "send a test message",
      [](watch_arguments const& with) { return test_channel(with.folder, with.name); })
      .add_option("channel", a.name)
      ->required();
}

}  // namespace chepiao::app
