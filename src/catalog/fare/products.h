#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/fare/after_sale.h"
#include "catalog/fare/tariff.h"
#include "platform/base/product_terms.h"

// Products: what an operator sells. Fares, extras, passes and gift cards share one model of a price
// rule, conditions of sale and an optional capacity. After-sale rules name the products that they
// are for (rulebook.h). See ADR 32, and products.toml in docs/reference/products.md.

namespace chepiao {

// The fare of an operator who has not defined a default one.
inline constexpr auto kStandardFare = std::string_view{"standard"};
inline constexpr auto kAllDays =
    day_range{service_day{std::numeric_limits<std::int32_t>::min()}, kNoLastDay};

// Every list that is not empty must fit.
struct sale_conditions {
  ride_scope rides;                          // of a pass: what it is valid for
  std::vector<std::string> areas;            // bind() adds their stations to `rides`
  std::vector<std::string> passenger_types;  // codes
  std::vector<std::string> channels;         // "web", "counter", "agency"
  std::int32_t days_ahead_min = 0;           // the last day of sale, before the day of travel
  day_range sold = kAllDays;
  day_range travel = kAllDays;  // of a pass: its first day
};

struct pass_rules {
  std::uint16_t rides = 0;  // 0: any number
  std::int32_t valid_days = 0;
  std::uint8_t refund_fee_percent = 0;  // of what is left of its price
  bool boards_without_reservation = false;
};

struct product {
  coded_name name;
  product_kind kind{};
  std::string description_zh{};
  std::string description_en{};
  bool is_on_sale = true;
  // The price is this share of what the passenger's standard fare is, plus the amount.
  std::int32_t percent = 0;
  minor_units amount{};
  sale_conditions conditions{};
  // Of a fare: tickets for each departure. Of an extra: units on each segment of a departure.
  std::optional<std::uint16_t> capacity{};

  bool takes_discounts = true;  // of a fare: those for returns and groups
  extra_category category{};    // of an extra, like the next two
  std::uint8_t per_ticket_max = 1;
  std::vector<std::string> seats{};  // that are kept for its holders; see seat_names.h
  pass_rules pass{};
};

struct group_discount {
  std::int32_t passengers_min = 0;
  std::int32_t percent = 0;
};

// All products of a catalog version.
struct product_book {
  // In the order in which they are shown. One is the default fare, which has no conditions and no
  // capacity, so it can always be sold.
  std::vector<product> products{standard_fare()};
  std::size_t default_index = 0;
  bool has_own_default = false;  // false: the default is standard_fare(), which tickets do not name
  std::int32_t return_percent = 0;
  std::vector<group_discount> groups{};  // rising

  product const& default_fare() const { return products[default_index]; }
  // Null when no product of this kind has the code.
  product const* find(std::string_view code, product_kind) const;
  // Whether a driver may admit passes with this code so. It also holds for those already sold.
  bool boards_without_reservation(std::string_view pass_code) const;
  // Whether the standard fare is all there is, without discounts.
  bool is_plain() const {
    return products.size() == 1 && !has_own_default && return_percent == 0 && groups.empty();
  }

  // Resolves areas. A product whose areas have no station is not on sale.
  void bind(timetable const&, tariff const&);

  static product standard_fare();
  static product_book const& plain();
  // `name` is what errors call the text. Throws unusable_feed "bad_products".
  static product_book parse(std::string_view toml, std::string const& name);
};

// One stretch of one service, in one class.
struct product_ride {
  timetable const& schedule;
  service const& run;
  stop_index from{};
  stop_index to{};
  place_class_id place_class{};
};

// Who buys, when, and for which day.
struct product_sale {
  service_day sold_on;
  service_day travel_day;
  std::string_view channel;
  std::string_view passenger_type{};  // empty: any
};

bool is_in_scope(ride_scope const&, product_ride const&);
// The conditions that do not depend on a ride.
bool is_on_sale(product const&, product_sale const&);
// All conditions; the capacity is not one of them.
bool is_offered(product const&, product_ride const&, product_sale const&);

// For a passenger whose standard fare is `fare`.
minor_units product_price(product const&, tariff const&, minor_units fare);

std::string_view kind_name(product_kind);
std::string_view category_name(extra_category);

}  // namespace chepiao
