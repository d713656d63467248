#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "catalog/fare/fare_rules.h"
#include "catalog/fare/fare_tables.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/money.h"
#include "platform/base/passenger_type.h"
#include "platform/base/product_terms.h"
#include "platform/base/result.h"

namespace chepiao {

// Price per distance for one class and kind of service.
struct distance_rate {
  std::string kind;  // service kind it applies to; "" = any other
  place_class_id place_class{};
  std::int64_t minor_per_1000_km = 0;  // 46 fen a kilometre = 46000
  minor_units minimum{};
};

// What one traveller pays, as whole percent of the adult price.
struct passenger_rate {
  passenger_type type{};
  std::int32_t percent = 100;
};

// A passenger type that the operator has defined, or one of the four built-in types that the
// operator has described.
struct passenger_category {
  coded_name name;
  std::int32_t percent = 100;  // of the adult price; a built-in type has a passenger_rate instead
  std::optional<std::int32_t> age_min{};  // in whole years on the day of travel, included
  std::optional<std::int32_t> age_max{};  // included
  std::string proof_zh{};                 // what the passenger must carry
  std::string proof_en{};
  // Without these two, the selling settings decide for children and students.
  std::optional<bool> needs_companion{};
  std::optional<std::int32_t> trips_per_year{};  // 0: any number
  friend bool operator==(passenger_category const&, passenger_category const&) = default;
};

// An exact price for a pair of stations; goes before any rate.
struct pair_fare {
  std::string kind;  // "" = any
  station_id from{};
  station_id to{};
  place_class_id place_class{};
  minor_units amount{};
};

// What they are sorted and found by.
inline auto pair_key(pair_fare const& p) {
  return std::tie(p.from, p.to, p.place_class, p.kind);
}

struct tariff;

// Prices that end on a day.
struct fare_period {
  service_day last_day;                  // a service day
  std::shared_ptr<tariff const> tables;  // only its price tables count
  bool is_own = false;  // the operator scheduled its end; otherwise a source's next season did
  std::string source_values{};  // as in catalog_bundle, for its price tables
};

// The price from one station to another is that of the pair, else of the areas, else of the band
// table, else of the rate: the first that there is.
struct tariff {
  std::int32_t version = 1;
  bool assumed = false;             // the feed had no fares: shown to the buyer
  std::int32_t rounding_step = 50;  // minor units, half up; of rates and passenger_rate
  std::vector<distance_rate> rates;
  std::vector<passenger_rate> passengers;  // where no passenger_rule fits
  std::vector<pair_fare> pairs;            // sorted by build_index
  area_tables areas;
  std::vector<band_table> bands;
  std::vector<fare_multiplier> multipliers;
  std::vector<passenger_rule> rules;
  executed_rules executed;
  std::vector<passenger_category> categories;  // in the order in which they are shown

  // The price tables above apply after these, which are in order of their days.
  std::vector<fare_period> earlier{};

  // What has the price tables of a service day; without one, the latest.
  tariff const& on(std::optional<service_day> day) const {
    for (auto const& period : earlier) {
      if (day && *day <= period.last_day) return *period.tables;
    }
    return *this;
  }
  bool has_transfer_fares() const;  // on any day

  void build_index();

  // Made by build_index: areas by station, sorted; and which areas fares name.
  std::vector<std::pair<station_id, std::int32_t>> station_areas;
  std::vector<bool> listed_from;
  std::vector<bool> listed_to;
};

// Adds the same price the other way round to every pair of stations, and to every pair of areas,
// that has none there.
void mirror_prices(tariff&);

// What a ticket costs where day and moment of the sale say nothing: without the multipliers and
// area fares that need them, with the newest rule for the passenger. Refusals: no_fare.
result<minor_units> price_of(tariff const&,
                             timetable const&,
                             service const&,
                             stop_index from,
                             stop_index to,
                             place_class_id,
                             passenger_type);

// DIR/tariff.bin; same rules as the timetable's file.
std::optional<tariff> load_tariff(io&, std::filesystem::path const& data_folder);
void save_tariff(io&, std::filesystem::path const& data_folder, tariff const&);

}  // namespace chepiao
