#include "cli/agent/condition.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {
namespace {

namespace json = boost::json;

json::value const* value_at(screen const& on, std::string_view pointer) {
  // The pointer is looked up in a value; the data are an object.
  auto rest =
      pointer.substr(std::min<std::size_t>(pointer.starts_with('/') ? 1 : 0, pointer.size()));
  auto const end = std::min(rest.find('/'), rest.size());
  auto const* const first = on.data.if_contains(rest.substr(0, end));
  auto failed = boost::system::error_code{};
  return first == nullptr ? nullptr : first->find_pointer(rest.substr(end), failed);
}

bool stands_in(json::value const& where, std::string_view what) {
  if (auto const* const text = where.if_string()) {
    return std::string_view{*text}.find(what) != std::string_view::npos;
  }
  if (auto const* const list = where.if_array()) {
    return std::ranges::any_of(*list, [&](auto const& each) { return stands_in(each, what); });
  }
  auto const* const fields = where.if_object();
  return fields != nullptr && std::ranges::any_of(*fields, [&](auto const& each) {
           return stands_in(each.value(), what);
         });
}

// "1106.00" or "1106.0000" in ten-thousandths. Nothing for anything else.
std::optional<std::int64_t> amount_in(std::string_view text) {
  constexpr auto kDigitsMax = std::size_t{14};
  constexpr auto kDecimals = std::size_t{4};
  auto out = std::int64_t{0};
  auto const point = std::min(text.find('.'), text.size());
  auto const decimals = text.size() - std::min(point + 1, text.size());
  if (point == 0 || text.size() > kDigitsMax || text.ends_with('.') || decimals > kDecimals) {
    return std::nullopt;
  }
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    if (i == point) continue;
    if (text[i] < '0' || text[i] > '9') return std::nullopt;
    out = out * 10 + (text[i] - '0');
  }
  for (auto i = decimals; i < kDecimals; ++i) {
    out *= 10;
  }
  return out;
}

// What cannot be read is too much.
bool is_above(std::string const& amount, std::string const& most) {
  if (most.empty()) {
    return false;
  }
  auto const costs = amount_in(amount);
  auto const may_cost = amount_in(most);
  return !costs || !may_cost || *costs > *may_cost;
}

std::vector<std::string> names_in(json::value const* list) {
  auto out = std::vector<std::string>{};
  if (list != nullptr && list->is_array()) {
    for (auto const& each : list->get_array()) {
      if (each.is_string()) {
        out.push_back(comparable_name(each.get_string()));
      }
    }
  }
  return out;
}

std::vector<std::string> passengers_of(command_words const& words) {
  auto out = std::vector<std::string>{};
  for (auto const& each : words.list("passengers")) {
    out.push_back(
        each.is_object() ? comparable_name(std::string{string_at(each.get_object(), "name")}) : "");
  }
  return out;
}

bool is_so(condition::compared wanted, json::value const* names, command_words const& words) {
  if (names == nullptr || !names->is_array()) {
    return false;
  }
  auto const there = names_in(names);
  auto const ours = passengers_of(words);
  auto const is_there = [&](std::string const& name) {
    return std::ranges::find(there, name) != there.end();
  };
  switch (wanted) {
    case condition::compared::none:
      return true;
    case condition::compared::has_all:
      return std::ranges::all_of(ours, is_there);
    case condition::compared::has_none:
      return std::ranges::none_of(ours, is_there);
    case condition::compared::misses_some:
      return !std::ranges::all_of(ours, is_there);
  }
  return false;
}

bool is_wanted_ride(json::value const& journey, command_words const& words) {
  auto const* const fields = journey.if_object();
  auto const agrees = [&](std::string_view name) {
    return upper_case(string_at(*fields, name)) == upper_case(words.param(name));
  };
  constexpr auto kNames = std::to_array<std::string_view>({"train", "from", "to", "class"});
  return fields != nullptr && std::ranges::all_of(kNames, agrees) &&
         string_at(*fields, "departs_at").starts_with(words.param("date"));
}

bool has_wanted_fare(json::object const& journey, command_words const& words) {
  auto const wanted = upper_case(words.param("product"));
  auto const sold = string_at(journey, "product");
  return wanted.empty() || wanted == (sold.empty() ? "STANDARD" : upper_case(sold));
}

// Without passengers in the task, it is about all of the booking's.
bool is_ride_held(json::array const& journeys, screen const& on, command_words const& words) {
  auto riders = std::vector<std::string>{};
  for (auto const& each : journeys) {
    if (is_wanted_ride(each, words) && has_wanted_fare(each.get_object(), words)) {
      std::ranges::copy(names_in(each.get_object().if_contains("names")),
                        std::back_inserter(riders));
    }
  }
  auto wanted = passengers_of(words);
  if (wanted.empty()) {
    wanted = names_in(value_at(on, "/names"));
  }
  std::ranges::sort(riders);
  std::ranges::sort(wanted);
  return !riders.empty() && std::ranges::includes(riders, wanted);
}

bool passes_ride_test(condition const& what, screen const& on, command_words const& words) {
  auto const* const journeys = value_at(on, what.field);
  if (journeys == nullptr || !journeys->is_array()) {
    return what.ride == condition::ride_test::missing;
  }
  auto const is_wanted = [&](json::value const& each) { return is_wanted_ride(each, words); };
  return what.ride == condition::ride_test::held
             ? is_ride_held(journeys->get_array(), on, words)
             : std::ranges::none_of(journeys->get_array(), is_wanted);
}

}  // namespace

std::string field_of(screen const& on, std::string_view pointer) {
  auto const* const found = value_at(on, pointer);
  return found == nullptr || found->is_null() ? std::string{}
         : found->is_string()                 ? std::string{found->get_string()}
                                              : json::serialize(*found);
}

bool holds(condition const& what, screen const& on, command_words const& words) {
  if (!what.code.empty() && what.code != on.code) {
    return false;
  }
  if (!what.shows.empty()) {
    auto const text = words.fill(what.shows);
    if (!text || (on.text.find(*text) == std::string::npos && !stands_in(on.data, *text))) {
      return false;
    }
  }
  if (what.field.empty()) {
    return true;
  }
  if (on.code != "ok") {
    return false;
  }
  auto const value = field_of(on, what.field);
  return (what.is.empty() || std::ranges::find(what.is, value) != what.is.end()) &&
         (what.above.empty() || is_above(value, words.param(what.above))) &&
         (what.ride == condition::ride_test::none || passes_ride_test(what, on, words)) &&
         (what.passengers == condition::compared::none ||
          is_so(what.passengers, value_at(on, what.field), words));
}

std::string all_places_on(screen const& on) {
  auto const count = names_in(value_at(on, "/names")).size();
  auto out = std::string{};
  for (auto place = std::size_t{1}; place <= count; ++place) {
    out += fmt::format("{}{}", out.empty() ? "" : "/", place);
  }
  return out;
}

std::string places_on(screen const& on, command_words const& words) {
  auto const there = names_in(value_at(on, "/names"));
  auto out = std::string{};
  for (auto const& name : passengers_of(words)) {
    if (std::ranges::count(there, name) != 1) {
      return {};
    }
    auto const at = std::ranges::find(there, name) - there.begin();
    out += fmt::format("{}{}", out.empty() ? "" : "/", at + 1);
  }
  return out;
}

}  // namespace chepiao::agent
