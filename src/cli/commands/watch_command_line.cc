#include <CLI/CLI.hpp>

#include "cli/commands/watch_channels.h"
#include "cli/commands/watch_commands.h"

namespace chepiao::app {
namespace {

using action = int (*)(watch_arguments const&);

void add_new_job(CLI::App& command, watch_arguments& a) {
  auto& job = a.job;
  auto& way = job.ways.emplace_back();
  command.add_option("name", a.name, "name of the job")->required();
  command.add_option("--from", way.from, "origin station")->required();
  command.add_option("--to", way.to, "destination station")->required();
  command
      .add_option("--date", a.dates,
                  "travel date, such as 2026-12-24; repeat to accept any of several")
      ->required();
  command
      .add_option("--class", job.classes,
                  "class, such as second or hard_sleeper, in order of preference")
      ->required();
  command.add_option_function<std::vector<std::string>>(
      "--person",
      [&job](auto const& names) {
        for (auto const& name : names) {
          job.people.push_back(upstream::person_of_argument(name));
        }
      },
      "passenger name as saved in the account; for duplicates, NAME:child or "
      "NAME:END_OF_DOCUMENT_NUMBER");
  command.add_option(
      "--seat", job.places,
      "seat preference for each passenger in turn: window, aisle, middle, lower or upper");
  command.add_option("--train", job.trains,
                     "accept only these trains, in order of preference; 'G*' matches any G train");
  command.add_option("--not-train", job.not_trains, "exclude these trains");
  command.add_option("--leaves-from", a.leaves_from, "earliest departure, such as 08:00");
  command.add_option("--leaves-until", a.leaves_until,
                     "latest departure, such as 12:00; if before --leaves-from, on the next day");
  command.add_option("--arrives-by", a.arrives_by,
                     "latest arrival, such as 18:00; on the next day unless after --leaves-from");
  command.add_option("--price-max", a.price_max, "maximum adult fare, such as 12.50");
  command.add_option("--fewest", job.fewest,
                     "if there are not enough seats for everyone, book for at least this many, in "
                     "the order given");
  command.add_option("--account", job.accounts, "account to order with");
  command.add_option("--begins", a.begins,
                     "start searching when sales open, such as '2026-12-10 09:00'");
  command.add_option("--group", job.group,
                     "group name; when one job in a group orders, the others end");
  command.add_flag("--longer", job.may_be_longer,
                   "also accept a ticket for a longer section of the same train");
  command.add_flag("--changes", job.may_change,
                   "also accept a journey with a change if there is no direct train");
  command.add_flag("--waitlist", job.may_wait, "also join the waitlist when sold out");
  command
      .add_option("--upgrade", job.upgrade,
                  "once paid, look for a better train or class, and notify or change the ticket")
      ->check(CLI::IsMember({"notify", "change"}));
  command.add_flag("--only-tell", job.only_tell, "notify only; do not order");
  command.add_flag("--dry", job.is_dry, "dry run: do everything except place the order");
}

}  // namespace

void add_watch(CLI::App& app, watch_arguments& a, std::function<int()>& run) {
  auto& group = *app.add_subcommand("watch",
                                    "watch for tickets on 12306-compatible servers and order them "
                                    "(see docs/clients/watch-client.md)");
  group.require_subcommand(1);
  group.fallthrough();  // --folder is understood after "run", too
  group.add_option("--folder", a.folder, "folder with the TOML configuration files")
      ->capture_default_str();
  auto const add = [&](char const* name, char const* what, action does) -> CLI::App& {
    auto& command = *group.add_subcommand(name, what);
    command.callback([&a, &run, does] { run = [&a, does] { return does(a); }; });
    return command;
  };
  add("run", "run the jobs until interrupted", run_assistant);
  add_new_job(add("create", "create a job", create_watch), a);
  add("list", "list jobs and their status", list_watches);
  auto& log = add("log", "show the log", show_watch_log);
  log.add_option("name", a.name, "job or account name");
  log.add_option("--lines", a.log_lines, "number of lines to show, from the end")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  add("stop", "stop a job", stop_watch).add_option("name", a.name, "job name")->required();
  add("restart", "restart a job that has ended; it may order again", restart_watch)
      .add_option("name", a.name, "job name")
      ->required();
  add("import", "import a watch file, or another tool's env.py, into the folder", import_watches)
      .add_option("file", a.file, "file to read")
      ->required()
      ->check(CLI::ExistingFile);
  add("convert", "print another tool's env.py as a watch file, without running it", convert_watches)
      .add_option("file", a.file, "file to read")
      ->required()
      ->check(CLI::ExistingFile);
  add("sign-in", "show a new sign-in QR code, and send it as a notification", sign_in_at_host)
      .add_option("account", a.name, "account name")
      ->required();
  auto& answer =
      add("answer", "enter the verification code that was sent to your phone", answer_host);
  answer.add_option("account", a.name, "account name")->required();
  answer.add_option("code", a.text, "verification code")->required();
  add("test", "send a test notification",
      [](watch_arguments const& with) { return test_channel(with.folder, with.name); })
      .add_option("channel", a.name, "channel name")
      ->required();
}

}  // namespace chepiao::app
