#include "test/agency/dispatch/words.h"

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "test/agency/dispatch/desk.h"
#include "test/sales/engine/story_words.h"

namespace chepiao::test {
namespace {

using namespace agency;

constexpr auto kTypes = std::array<std::string_view, kTaskTypes>{
    "query_av",     "book_pnr",          "extract_pnr",   "cancel_passenger", "cancel_pnr",
    "issue_ticket", "extract_ticket_no", "authorize_pnr", "change_ticket"};
constexpr auto kStates =
    std::array<std::string_view, 10>{"pending", "assigned", "running", "retry_wait", "uncertain",
                                     "manual",  "done",     "failed",  "cancelled",  "expired"};
constexpr auto kOutcomes =
    std::array<std::string_view, 5>{"done", "failed", "try_later", "not_done", "cannot_tell"};
constexpr auto kVerdicts = std::array<std::string_view, 3>{"was_done", "was_not_done", "try_again"};
constexpr auto kStandings = std::array<std::string_view, 3>{"counted", "repeated", "late"};
constexpr auto kStrategies =
    std::array<std::string_view, 3>{"round_robin", "least_tasks", "load_balance"};
constexpr auto kModes = std::array<std::string_view, 3>{"active", "quiet", "disabled"};

template <typename Enum, std::size_t N>
Enum called(std::array<std::string_view, N> const& names, std::string const& name) {
  auto const found = std::ranges::find(names, name);
  if (found == names.end()) {
    throw std::invalid_argument{"I do not know " + name};
  }
  return static_cast<Enum>(found - names.begin());
}

bool is_numbered(std::string_view text, char letter) {
  return text.size() > 1 && text.front() == letter &&
         std::ranges::all_of(text.substr(1), [](char c) { return c >= '0' && c <= '9'; });
}

std::uint8_t small(std::string const& number) {
  return static_cast<std::uint8_t>(std::stoul(number));
}

std::vector<terminal_id> terminals_called(std::string const& names) {
  auto out = std::vector<terminal_id>{};
  for (auto const& name : split(names, ',')) {
    out.push_back(terminal_called(name));
  }
  return out;
}

}  // namespace

bool is_task_name(std::string_view text) {
  return is_numbered(text, 'T');
}
bool is_terminal_name(std::string_view text) {
  return is_numbered(text, 'P');
}
task_id task_called(std::string const& name) {
  return task_id{std::stoull(name.substr(1))};
}
terminal_id terminal_called(std::string const& name) {
  return terminal_id{static_cast<std::uint32_t>(std::stoul(name.substr(1)))};
}
task_type type_called(std::string const& name) {
  return called<task_type>(kTypes, name);
}
report_task::outcome outcome_called(std::string const& name) {
  return called<report_task::outcome>(kOutcomes, name);
}
settle_task::verdict verdict_called(std::string const& name) {
  return called<settle_task::verdict>(kVerdicts, name);
}
std::string_view state_text(task_state state) {
  return kStates.at(std::to_underlying(state));
}
std::string_view standing_text(report_standing standing) {
  return kStandings.at(std::to_underlying(standing));
}

fine_units amount_of(std::string const& yuan) {
  auto const parts = split(yuan, '.');
  if (parts.size() != 2 || parts[1].size() != 2) {
    throw std::invalid_argument{"not an amount: " + yuan};
  }
  return fine_units{std::stoll(parts[0]) * 10'000 + std::stoll(parts[1]) * 100};
}

std::string amount_text(fine_units amount) {
  auto const cents = count(amount) / 100;
  return fmt::format("{}{}.{:02}", cents < 0 ? "-" : "", std::abs(cents) / 100,
                     std::abs(cents) % 100);
}

void set_term(terminal_terms& terms, std::string const& name_and_value) {
  auto const parts = split(name_and_value, '=');
  if (parts.size() != 2) {
    throw std::invalid_argument{"I do not understand " + name_and_value};
  }
  auto const& [name, value] = std::pair{parts[0], parts[1]};
  if (name == "slots") {
    terms.slots = small(value);
  } else if (name == "queue") {
    terms.queue_max = small(value);
  } else if (name == "weight") {
    terms.weight = small(value);
  } else if (name == "group") {
    terms.group = terminal_group{small(value)};
  } else if (name == "mode") {
    terms.mode = called<terminal_mode>(kModes, value);
  } else if (name == "simple") {
    terms.is_simple = value == "yes";
  } else if (name == "features") {
    terms.features = feature_set{value};
  } else if (name == "types") {
    terms.types.reset();
    for (auto const& type : split(value, ',')) {
      terms.types.set(std::to_underlying(type_called(type)));
    }
  } else {
    throw std::invalid_argument{"a terminal has no " + name};
  }
}

void set_wish(accept_task& wish, std::string const& name, std::string const& value) {
  if (name == "fee") {
    wish.fee = amount_of(value);
  } else if (name == "needs") {
    wish.needs = feature_set{value};
  } else if (name == "fare") {
    wish.fare_most = amount_of(value);
  } else if (name == "at") {
    wish.target.offices.clear();
    for (auto const& office : split(value, ',')) {
      wish.target.offices.push_back(office_called(office));
    }
  } else if (name == "on" || name == "each") {
    wish.target.terminals = terminals_called(value);
  } else if (name == "group") {
    wish.target.group = terminal_group{small(value)};
  } else if (name == "priority") {
    wish.priority = small(value);
  } else if (name == "share") {
    wish.share = small(value);
  } else if (name == "attempts") {
    wish.attempts_max = small(value);
  } else if (name == "pnr") {
    wish.pnr = locator::parse(value).value();
  } else if (name == "charged") {
    wish.is_charged_always = value == "always";
  } else if (name == "by") {
    wish.choose_by = called<strategy>(kStrategies, value);
  } else {
    throw std::invalid_argument{"a task has no " + name};
  }
}

}  // namespace chepiao::test
