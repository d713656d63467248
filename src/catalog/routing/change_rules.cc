#include "catalog/routing/change_rules.h"

#include <ranges>

#include "catalog/timetable/position.h"

namespace chepiao {

std::optional<seconds> change_rules::least(timetable const& t,
                                           station_id from,
                                           station_id to) const {
  for (auto const& each : std::views::reverse(rows)) {
    if (each.from == from && each.to == to) {
      return each.least;
    }
  }
  if (from == to) {
    return at_station;
  }
  auto const& city = t.stations[position(from)].city;
  if (city.empty() || city != t.stations[position(to)].city) {
    return std::nullopt;
  }
  return between_stations;
}

}  // namespace chepiao
