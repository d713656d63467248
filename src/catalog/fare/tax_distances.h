#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "catalog/fare/tax_rules.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable.h"

// Whether the timetable has the kilometres on which the tax of a ride depends.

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
