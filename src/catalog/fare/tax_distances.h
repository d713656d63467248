#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/fare/tax_rules.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable.h"
#include "catalog/timetable/timetable_index.h"

// The rides and kilometres of a timetable on which tax depends.

namespace chepiao {

inline bool has_distances(service const& run, std::span<call const> calls) {
  return run.distance_usable && std::ranges::count(calls, kNoDistance, &call::distance_m) == 0;
}

inline bool crosses_border(service const& run, tax_rules const& rules, timetable const& schedule) {
  auto const is_border = [&](call const& a, call const& b) {
    auto const& from = schedule.stations[position(a.at)].code;
    auto const& to = schedule.stations[position(b.at)].code;
    return rules.country_of(from) != rules.country_of(to) ||
           rules.crossing_between(from, to) != nullptr;
  };
  return std::ranges::adjacent_find(run.calls, is_border) != run.calls.end();
}

struct run_section {
  service const* run = nullptr;  // null: unknown
  std::span<call const> calls{};
};

// The longest ride without a change between two of these stations. One with kilometres goes before
// any without.
inline run_section longest_ride_among(std::vector<std::string> const& stations,
                                      timetable const& schedule) {
  auto named = std::vector<bool>(schedule.stations.size());
  auto calls_there = std::vector<bool>(schedule.services.size());
  for (auto const& code : stations) {
    auto const id = schedule.station_by_code(code);
    if (!id) continue;
    named[position(*id)] = true;
    for (auto const& each : schedule.lookup->boardings[position(*id)]) {
      calls_there[position(each.service)] = true;
    }
  }
  auto const is_named = [&](call const& each) -> bool { return named[position(each.at)]; };
  auto out = run_section{};
  auto longest = std::pair{false, -1};
  for (auto const& run : schedule.services) {
    if (!calls_there[position(run.id)]) continue;
    auto const calls =
        std::span{std::ranges::find_if(run.calls, is_named),
                  std::find_if(run.calls.rbegin(), run.calls.rend(), is_named).base()};
    auto const length = has_distances(run, calls)
                            ? std::pair{true, calls.back().distance_m - calls.front().distance_m}
                            : std::pair{false, calls.back().arrives_s - calls.front().departs_s};
    if (calls.size() > 1 && length > longest) {
      longest = length;
      out = {&run, calls};
    }
  }
  return out;
}

// The numbers of the first services whose tax needs kilometres that they lack.
inline std::vector<std::string> services_lacking_km(tax_rules const& rules,
                                                    timetable const& schedule) {
  constexpr auto kNamedMax = std::size_t{10};
  auto out = std::vector<std::string>{};
  if (rules.rates.empty()) return out;
  auto const has_limit = std::ranges::any_of(
      rules.rates, [](tax_rule const& each) { return each.up_to_km.has_value(); });
  for (auto const& run : schedule.services) {
    if (out.size() == kNamedMax) break;
    if (!run.calls.empty() && !has_distances(run, run.calls) &&
        (has_limit || crosses_border(run, rules, schedule)) &&
        std::ranges::count(out, run.numbers.front()) == 0) {
      out.push_back(run.numbers.front());
    }
  }
  return out;
}

}  // namespace chepiao
