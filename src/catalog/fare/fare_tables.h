#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/passenger_type.h"

// The forms in which prices are written down, besides pairs of stations and rates (tariff.h).

namespace chepiao {

// What a price is made of; discounts act on the parts. A price of one piece is all seat.
enum class fare_part : std::uint8_t { seat, fast, air_conditioning, sleeper, fees };
constexpr auto kFareParts = kEnumCount<fare_part>;

struct fare_parts {
  std::array<minor_units, kFareParts> amounts{};

  minor_units& operator[](fare_part p) { return amounts[std::to_underlying(p)]; }
  minor_units operator[](fare_part p) const { return amounts[std::to_underlying(p)]; }
  minor_units total() const {
    auto sum = minor_units{};
    for (auto const amount : amounts) {
      sum += amount;
    }
    return sum;
  }
};

// Whole kilometres, both inclusive.
struct fare_band {
  std::int32_t km_from = 1;
  std::int32_t km_to = 0;
  fare_parts parts;
};

struct band_table {
  std::string kind;  // of service; "" = any other
  place_class_id place_class{};
  std::optional<seat_position> berth;  // lower, middle, upper; none: any place of the class
  std::vector<fare_band> rows;         // sorted, without overlaps
};

// Zones: stations lie in areas, a price leads from area to area.
constexpr auto kAnyArea = std::int32_t{-1};
// Any that no other fare names in this place: how GTFS reads an empty field.
constexpr auto kUnlistedArea = std::int32_t{-2};

struct fare_area {
  std::string name;
  std::vector<station_id> stations;  // sorted
};

// When an area fare holds: the local time at the station of departure or arrival.
struct fare_timeframe {
  std::int32_t from_s = 0;       // of the day
  std::int32_t until_s = 86400;  // exclusive
  calendar days;
};

struct area_fare {
  std::int32_t from = kAnyArea;  // index of the area
  std::int32_t to = kAnyArea;
  std::int32_t network = kAnyArea;       // index into area_tables::networks
  std::optional<std::uint32_t> departs;  // index into timeframes; none: at any time
  std::optional<std::uint32_t> arrives;
  std::optional<place_class_id> place_class;  // none: any
  std::optional<passenger_type> passenger;    // none: any
  std::int32_t priority = 0;                  // the highest decides, then the lowest price
  std::int32_t leg_group = -1;                // index into leg_groups; -1: none
  minor_units amount{};
  std::vector<std::int32_t> through{};  // exactly the areas that the journey visits; empty: any
  std::string category{};  // an own passenger type, which alone pays this; then no `passenger`
};

// What a second leg costs after a first one.
struct transfer_fare {
  std::int32_t from_group = kAnyArea;
  std::int32_t to_group = kAnyArea;
  std::int32_t count_max = -1;       // transfers in a row by this rule; -1: any number
  std::int32_t duration_max_s = -1;  // -1: any
  enum class clock : std::uint8_t {  // GTFS duration_limit_type 0 to 3
    departure_to_arrival,
    departure_to_departure,
    arrival_to_departure,
    arrival_to_arrival
  } measured{};
  enum class sum : std::uint8_t {  // GTFS fare_transfer_type 0 to 2
    first_and_transfer,
    both_and_transfer,
    transfer_only,
    through  // Fares v1: one fare of the group, from the first leg's start to the last one's end
  } costs{};
  minor_units amount{};  // of the transfer
};

// Two legs on routes of one network that are priced as one (GTFS fare_leg_join_rules.txt).
struct leg_join {
  std::int32_t network = 0;
  // Where the first ends and the second begins; none: any one station.
  std::optional<std::pair<station_id, station_id>> stations{};
};

struct area_tables {
  std::vector<fare_area> areas;
  // Sets of service::route, or of service::kind where the timetable stores no routes. Sorted.
  std::vector<std::vector<std::string>> networks;
  std::vector<std::vector<fare_timeframe>> timeframes;  // groups
  std::vector<std::string> leg_groups;
  std::vector<area_fare> fares;  // sorted by `from`
  std::vector<transfer_fare> transfers;
  std::vector<leg_join> joins;

  bool has_transfer_fares() const { return !transfers.empty() || !joins.empty(); }
};

}  // namespace chepiao
