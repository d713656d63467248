#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/fare/gtfs_fare_map.h"
#include "catalog/fare/tariff.h"
#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"

namespace chepiao {

// What the fare files of a feed refer to.
struct gtfs_fare_references {
  std::map<std::string, station_id, std::less<>> stations;                // by stop_id
  std::map<std::string, std::vector<station_id>, std::less<>> zones;      // by zone_id
  std::map<std::string, std::string, std::less<>> kinds;                  // by route_id
  std::map<std::string, std::vector<std::string>, std::less<>> networks;  // kinds by network_id
  gtfs_rows<calendar> services;
};

// Stops, their zones, routes and services. Stops that no train calls at are left out.
gtfs_fare_references read_fare_references(gtfs_input&, timetable const&);

// Areas and networks of a tariff by their ids, made at their first use.
class gtfs_fare_places {
 public:
  explicit gtfs_fare_places(area_tables& made) : made_{made} {}

  std::int32_t area(std::string_view id);
  std::optional<std::int32_t> known_area(std::string_view id) const;
  void put_in(std::string_view area, station_id);
  std::int32_t network(std::string const& id, std::vector<std::string> const& kinds);

 private:
  area_tables& made_;
  std::map<std::string, std::int32_t, std::less<>> areas_;
  std::map<std::string, std::int32_t, std::less<>> networks_;
};

struct gtfs_fare_job {
  gtfs_input& input;
  timetable const& schedule;
  gtfs_fare_map const& map;
  gtfs_fare_references const& known;
  area_tables& made;
};

void read_fares_v1(gtfs_fare_job const&);
void read_fares_v2(gtfs_fare_job const&);

// "3.75" as minor units; nothing for what is no price in this currency.
std::optional<minor_units> parse_gtfs_price(std::string_view, currency);

}  // namespace chepiao
