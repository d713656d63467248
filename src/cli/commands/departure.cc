#include "cli/commands/departure.h"

#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>
#include <boost/json.hpp>

#include "server/control/control.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/folder_role.h"

// Orders to a running server.

namespace chepiao::app {
namespace {

std::string ask(std::filesystem::path const& data, std::string const& line) {
  auto answer = ask_server(data, line);
  if (!answer) {
    require_embedded_data(data);
    throw std::runtime_error{"no server is running in " + data.string() + "; start it first"};
  }
  if (!answer->starts_with("ok")) {
    throw std::runtime_error{*answer};
  }
  return *std::move(answer);
}

// What follows "ok", one to a line.
void print_items(std::string const& answer) {
  for (auto at = answer.find('\t'); at != std::string::npos;) {
    auto const end = answer.find('\t', at + 1);
    fmt::print("{}\n", answer.substr(at + 1, end == std::string::npos ? end : end - at - 1));
    at = end;
  }
}

std::string line_of(departure_arguments const& a) {
  switch (a.change) {
    case departure_arguments::how::cancel:
      return "cancel-departure " + a.departure;
    case departure_arguments::how::shorten:
      return fmt::format("shorten-departure {} {} {}", a.departure, a.from, a.to);
    case departure_arguments::how::restock:
      return fmt::format("restock-departure {} {}", a.departure, a.formation);
  }
  throw std::logic_error{"no such change"};
}

struct day_arguments {
  std::filesystem::path data = "data";
  std::string departure;
  boost::json::object body;  // as the API takes it
};

// Defines one subcommand, whose options fill the request body.
class day_subcommand {
 public:
  day_subcommand(CLI::App& group,
                 std::function<int()>& run,
                 std::string const& name,
                 std::string const& description,
                 std::string const& done)
      : command_{*group.add_subcommand(name, description)} {
    command_.add_option("--data", given_->data, "data folder")->capture_default_str();
    command_.add_option("departure", given_->departure, "departure ID, such as 12-20261122")
        ->required();
    command_.callback([&run, given = given_, name, done] {
      run = [given, name, done] {
        auto const answer =
            ask(given->data, fmt::format("{}-departure {} {}", name, given->departure,
                                         boost::json::serialize(given->body)));
        fmt::print("{}\n", done);
        print_items(answer);
        return kDone;
      };
    });
  }

  template <typename Value = std::string>
  CLI::Option* field(std::string const& name, std::string const& description) {
    return command_.add_option_function<Value>(
        "--" + name, [given = given_, name](Value const& value) { given->body[name] = value; },
        description);
  }

  void seats() {
    auto const fill = [given = given_](std::vector<std::string> const& names) {
      auto& list = given->body["seats"].emplace_array();
      for (auto const& name : names) {
        auto const slash = name.find('/');
        auto seat = boost::json::object{{"coach", name.substr(0, slash)}};
        if (slash != std::string::npos) {
          seat["seat"] = name.substr(slash + 1);
        }
        list.emplace_back(std::move(seat));
      }
    };
    command_
        .add_option_function<std::vector<std::string>>(
            "--seats", fill, "COACH/SEAT, such as 05/12F, or a whole COACH")
        ->expected(1, 100)
        ->required();
    field("from", "first station; default: the origin");
    field("to", "last station; default: the terminus");
  }

 private:
  CLI::App& command_;
  std::shared_ptr<day_arguments> given_ = std::make_shared<day_arguments>();
};

}  // namespace

void add_day_operations(CLI::App& departure, std::function<int()>& run) {
  auto delay = day_subcommand{departure, run, "delay", "announce a delay", "the delay is set"};
  delay.field<int>("minutes", "delay in minutes; 0 clears it")
      ->check(CLI::Range(0, 48 * 60))
      ->required();
  delay.field("from", "first station affected; default: the origin");
  auto platform = day_subcommand{departure, run, "platform", "announce the platform at a station",
                                 "the platform is set"};
  platform.field("station", "station code or name")->required();
  platform.field("platform", "platform, such as 7A; an empty string clears it")->required();
  day_subcommand{departure, run, "block", "withhold seats from sale",
                 "the seats are blocked; in a whole coach, those that are held or sold stay valid"}
      .seats();
  day_subcommand{departure, run, "release", "put blocked seats back on sale",
                 "the seats are released"}
      .seats();
  [[maybe_unused]] auto const close = day_subcommand{
      departure, run, "close", "close sales; existing tickets stay valid", "sales are closed"};
  [[maybe_unused]] auto const open =
      day_subcommand{departure, run, "open", "reopen sales", "sales are open"};
}

int change_departure(departure_arguments const& a) {
  auto line = line_of(a);
  for (auto const& other : a.replacements) {
    line += ' ' + other;
  }
  if (!a.at.empty()) line += " at=" + a.at;
  if (a.keeps_tickets) line += " keep-tickets";
  auto const answer = ask(a.data, line);
  fmt::print("done; passengers are being reseated, moved or refunded\n");
  print_items(answer);
  return kDone;
}

int change_staff(staff_arguments const& a) {
  if (a.change == "appoint") {
    ask(a.data, fmt::format("appoint-staff {} {} {}", a.username, a.role, a.scope));
  } else if (a.change == "dismiss") {
    ask(a.data, fmt::format("dismiss-staff {}", a.username));
  }
  print_items(ask(a.data, "staff"));
  return kDone;
}

int drive_keys(keys_arguments const& a) {
  auto const rotates = a.asked == keys_arguments::order::rotate;
  auto const answer = ask(a.data, rotates ? "rotate-keys" : "keys");
  fmt::print("{}\n", answer.substr(std::min(answer.find('\t') + 1, answer.size())));
  return kDone;
}

int drive_jobs(jobs_arguments const& a) {
  if (!a.name.empty()) {
    ask(a.data, fmt::format("{}-job {}", a.order, a.name));
  }
  print_items(ask(a.data, "jobs"));
  return kDone;
}

}  // namespace chepiao::app
