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
  gtfs_feed feed;                                                     // without trips
  std::vector<std::optional<station_id>> stations;                    // by stop; none: not served
  std::map<std::string, std::vector<station_id>, std::less<>> zones;  // by zone_id
};

// Agencies, routes, services, and stops with their zones.
gtfs_fare_references read_fare_references(gtfs_input&, timetable const&);

// Areas and networks of a tariff by their ids, made at their first use.
class gtfs_fare_places {
 public:
  explicit gtfs_fare_places(area_tables& made) : made_{made} {}

  std::int32_t area(std::string_view id);
  std::optional<std::int32_t> known_area(std::string_view id) const;
  void put_in(std::string_view area, station_id);
  std::int32_t network(std::string const& id, std::vector<std::string> const& route_ids);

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
  std::vector<std::string>& fare_ids;  // of each of `made.fares`, for messages
};

// Both throw unusable_feed "unreadable_fares".
void read_fares_v1(gtfs_fare_job const&);
void read_fares_v2(gtfs_fare_job const&);

// A price of fare_attributes.txt or fare_products.txt, with what the fare map says of it.
struct gtfs_price {
  std::optional<passenger_type> passenger;
  std::optional<place_class_id> place_class;
  minor_units amount{};  // negative: a discount on a transfer
  std::string category{};
  std::string id{};
};

struct gtfs_price_columns {
  std::size_t id;
  std::size_t amount;
  gtfs_table::column money;
};

// The price of the current row. Nothing when the row has been rejected or ignored.
std::optional<gtfs_price> read_gtfs_price(gtfs_table&,
                                          gtfs_price_columns const&,
                                          gtfs_fare_job const&);

// The unknown columns of a table of rules that look like a condition which the table lacks. Without
// the condition, its fares would apply too widely.
class unknown_conditions {
 public:
  // `rows` must outlive this.
  unknown_conditions(gtfs_table const& rows, std::string_view table);

  // Throws unusable_feed "unreadable_fares" when the current row has a value in one of them.
  void refuse_if_filled() const;

 private:
  gtfs_table const& rows_;
  std::vector<std::pair<std::size_t, std::string>> suspects_;  // each column with its suggestion
};

// "3.75" as minor units of the currency.
cell_value<minor_units> parse_gtfs_price(std::string_view,
                                         currency,
                                         comma_use = comma_use::unknown);

}  // namespace chepiao
