#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/passenger_type.h"
#include "sim/catalog/plan.h"
#include "sim/dice.h"

// A catalog version with products as plain values for the model, and its conversion to what the
// engine is given.

namespace chepiao::sim::products {

using cents = std::int64_t;

constexpr auto kServices = std::uint32_t{4};  // the first two go out, the others come back
constexpr auto kSegments = std::uint16_t{3};
constexpr auto kChildPercent = 50;
constexpr auto kPassengersMax = 4;
constexpr auto kSeatFee = "seat";
constexpr auto kGiftCard = "gift";

struct promo_plan {
  char const* code = nullptr;
  std::uint8_t percent = 0;
  cents amount = 0;
  cents minimum_total = 0;
};
constexpr auto kPromos = std::to_array<promo_plan>({
    {.code = "TENTH", .percent = 10},
    {.code = "FIXED", .amount = 700},
    {.code = "LARGE", .amount = 900, .minimum_total = 3000},
});
promo_plan const& promo_called(std::string_view code);

struct product_plan {
  product_kind kind{};
  int percent = 0;
  cents amount = 0;
  std::optional<int> capacity{};
  int days_ahead_min = 0;
  bool takes_discounts = true;
  bool is_counter_only = false;
  int per_ticket_max = 1;
  int rides = 0;  // this and the rest are of a pass
  int valid_days = 0;
  int refund_fee_percent = 0;
  bool is_second_class_only = false;
  bool omits_last_station = false;
};

struct price_list {
  catalog::plan railway;
  std::string default_fare;  // empty: the standard fare
  std::map<std::string, product_plan> products;
  int senior_percent = 0;
  int return_percent = 0;
  std::map<int, int> group_percents;  // by the least number of passengers

  product_plan const* find(std::string const& code) const;
  int group_percent(int passengers) const;
  // Of a seat, before discounts and promo codes.
  cents fare(std::string const& product,
             passenger_type,
             std::string const& category,
             int segments) const;
};

// In percent. They depend only on the fare or pass, and are the same in every version.
struct fee_terms {
  int refund = 0;  // also on the difference to cheaper tickets; 100: not refundable
  int change = 0;
};
fee_terms fees_of(std::string const& product);

price_list first_price_list(dice&);
// Changes, adds or removes some products, and may retime a train.
price_list next_price_list(price_list, dice&);

// `serial` is as in catalog::snapshot_of.
shared_catalog snapshot_of(price_list const&, catalog_version, std::size_t serial);
std::string to_text(price_list const&);

}  // namespace chepiao::sim::products
