#include <algorithm>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/gtfs_value.h"
#include "catalog/timetable/display_name.h"
#include "catalog/timetable/stop_lookup.h"

namespace chepiao {

gtfs_fare_references read_fare_references(gtfs_input& input, timetable const& schedule) {
  auto made = gtfs_fare_references{};
  read_gtfs_agencies(input, made.feed);
  read_gtfs_routes(input, made.feed);
  read_gtfs_services(input, made.feed);
  read_gtfs_stops(input, made.feed);
  auto const station_of = stop_lookup{schedule};
  for (auto const& stop : made.feed.stops.all()) {
    auto station = station_of(stop.id);
    // A stop without trains may have the id that a station with other ids has kept as its code.
    if (auto const* const found = station ? schedule.find(*station) : nullptr;
        found != nullptr && found->code == stop.id && !found->stop_ids.empty() &&
        found->name != display_name(stop.name)) {
      station.reset();
    }
    made.stations.push_back(station);
    if (stop.fare_zone.empty()) {
      continue;
    }
    auto& zone = made.zones[std::string{without_zero_decimals(stop.fare_zone)}];
    if (station) {
      zone.push_back(*station);
    }
  }
  for (auto& [zone, stations] : made.zones) {
    std::ranges::sort(stations);
    stations.erase(std::ranges::unique(stations).begin(), stations.end());
  }
  return made;
}

std::int32_t gtfs_fare_places::area(std::string_view id) {
  id = without_zero_decimals(id);
  if (auto const at = areas_.find(id); at != areas_.end()) {
    return at->second;
  }
  auto const next = static_cast<std::int32_t>(made_.areas.size());
  made_.areas.push_back({.name = std::string{id}, .stations = {}});
  areas_.emplace(id, next);
  return next;
}

std::optional<std::int32_t> gtfs_fare_places::known_area(std::string_view id) const {
  auto const at = areas_.find(without_zero_decimals(id));
  return at == areas_.end() ? std::nullopt : std::optional{at->second};
}

void gtfs_fare_places::put_in(std::string_view id, station_id station) {
  auto& stations = made_.areas[static_cast<std::size_t>(area(id))].stations;
  if (std::ranges::find(stations, station) == stations.end()) {
    stations.push_back(station);
  }
}

std::int32_t gtfs_fare_places::network(std::string const& id,
                                       std::vector<std::string> const& route_ids) {
  auto const [at, fresh] = networks_.emplace(id, static_cast<std::int32_t>(made_.networks.size()));
  if (fresh) {
    made_.networks.push_back(route_ids);
  }
  return at->second;
}

}  // namespace chepiao
