#pragma once

#include <optional>

#include "catalog/fare/base_fare.h"

namespace chepiao {

// What factors may depend on besides the journey.
struct factor_moment {
  std::optional<service_day> sold_on;  // none: factors that need it are left out
  std::int32_t load_permille = 0;
};

// `amount` times the factors that act on this price, rounded once; as it was where none does.
minor_units with_factors(
    tariff const&, fare_journey const&, factor_moment const&, fare_amount on, minor_units amount);

// Between floor and cap.
minor_units bounded_executed(executed_rules const&, minor_units public_price, minor_units executed);

}  // namespace chepiao
