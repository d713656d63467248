#include "catalog/routing/change_rules.h"

#include <cstdint>
#include <ranges>

#include "catalog/timetable/position.h"
#include "catalog/timetable/station_places.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {

change_rules::row const* change_rules::row_for(station_id from, station_id to) const {
  for (auto const& each : std::views::reverse(rows)) {
    if (each.from == from && each.to == to) {
      return &each;
    }
  }
  return nullptr;
}

std::optional<seconds> change_rules::least(timetable const& t,
                                           station_id from,
                                           station_id to) const {
  if (auto const* const own = row_for(from, to)) {
    return own->least;
  }
  auto const usual = default_for(t, from, to);
  if (t.transfers) {
    if (auto const time_s = t.transfers->minimum_s({.station = from}, {.station = to},
                                                   static_cast<std::int32_t>(usual.count()))) {
      return *time_s == transfer_rule::kForbidden ? std::nullopt : std::optional{seconds{*time_s}};
    }
  }
  auto const& city = t.stations[position(from)].city;
  auto const is_linked = from == to || (!city.empty() && city == t.stations[position(to)].city) ||
                         places_of(t).walk_between(from, to);
  return is_linked ? std::optional{usual} : std::nullopt;
}

seconds change_rules::default_for(timetable const& t, station_id from, station_id to) const {
  if (from == to) {
    return at_station;
  }
  auto const walk = places_of(t).walk_between(from, to);
  return walk ? at_station + *walk : between_stations;
}

}  // namespace chepiao
