#pragma once

#include <string_view>

#include "catalog/timetable/timetable.h"

// What questions about trains have in common.

namespace chepiao::api::wire12306 {

// "query", "queryA" ... "queryZ". Which letter it is has no meaning here, unless the settings name
// one.
constexpr bool is_query(std::string_view name) {
  constexpr auto kQuery = std::string_view{"query"};
  return name == kQuery || (name.starts_with(kQuery) && name.size() == kQuery.size() + 1 &&
                            name.back() >= 'A' && name.back() <= 'Z');
}

inline constexpr auto kUnknownStation = std::string_view{"没有这个车站"};

// Clients name one station by its code and expect the trains of its whole city: that city, or the
// station where it has none; empty for an unknown code. Lives as long as the timetable.
inline std::string_view place_around(timetable const& schedule, std::string_view code) {
  auto const at = schedule.station_by_code(code);
  if (!at) {
    return {};
  }
  auto const& station = *schedule.find(*at);
  return station.city.empty() ? station.code : station.city;
}

}  // namespace chepiao::api::wire12306
