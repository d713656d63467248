#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "catalog/fare/after_sale.h"
#include "catalog/fare/fare_tables.h"
#include "catalog/fare/rounding.h"
#include "platform/base/ids.h"
#include "platform/base/service_day.h"
#include "platform/base/passenger_type.h"

// What makes another price of a table's price: factors, and who travels. Data; every list that is
// not empty must fit.

namespace chepiao {

enum class fare_amount : std::uint8_t { public_price, executed };

// Factors of one group shut each other out: the first that fits counts. Groups are multiplied.
struct fare_multiplier {
  std::string group;
  std::string name;
  fare_amount on = fare_amount::executed;
  std::int32_t permille = 1000;      // 0 to 5000
  std::vector<std::string> kinds;    // patterns of timetable/name_pattern.h
  std::vector<std::string> numbers;  // likewise
  std::vector<place_class_id> classes;
  std::vector<day_range> travel;  // the service day
  std::uint8_t weekdays = 0x7F;   // of the service day; bit 0 = Monday
  // Half open ranges: departure at the boarding station in seconds of the service day, days from
  // sale to service day, sold share of the class's places.
  struct range {
    std::int32_t from = std::numeric_limits<std::int32_t>::min();
    std::int32_t until = std::numeric_limits<std::int32_t>::max();
    bool has(std::int64_t value) const { return from <= value && value < until; }
    bool all() const { return from == range{}.from && until == range{}.until; }
  };
  range departs_s;
  range days_ahead;
  range load_permille;
};
constexpr auto kMultiplierGroupsMax = std::size_t{4};
constexpr auto kMultiplierMax = std::int32_t{5000};

// What one kind of traveller pays. The first that fits decides; no one pays more than the executed
// price.
struct passenger_rule {
  passenger_type type{};
  day_range sold{service_day{std::numeric_limits<std::int32_t>::min()}, kNoLastDay};
  std::vector<std::string> kinds;  // patterns
  std::vector<place_class_id> classes;
  fare_amount base = fare_amount::public_price;
  std::array<std::int32_t, kFareParts> percents{100, 100, 100, 100, 100};
  rounding round;
  std::int32_t floor_percent = 0;   // of the public price
  std::int32_t cap_percent = 1000;  // of the public price
};

// How the executed price follows from the public one.
struct executed_rules {
  rounding round;
  std::int32_t floor_percent = 0;  // of the public price
  std::int32_t cap_percent = 1000;
};

}  // namespace chepiao
