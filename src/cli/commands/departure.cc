#include <stdexcept>
#include <string>

#include <fmt/format.h>

#include "server/wiring/commands.h"
#include "server/wiring/control.h"
#include "server/wiring/exit_code.h"

// Orders to a running server.

namespace chepiao::app {
namespace {

std::string ask(std::filesystem::path const& data, std::string const& line) {
  auto answer = ask_server(data, line);
  if (!answer) {
    throw std::runtime_error{"no server works in " + data.string() + "; start it first"};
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

}  // namespace

int change_departure(departure_arguments const& a) {
  auto line = line_of(a);
  for (auto const& other : a.replacements) {
    line += ' ' + other;
  }
  ask(a.data, line);
  fmt::print("done; passengers are seated anew, moved or refunded now\n");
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
