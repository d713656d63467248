#pragma once

#include <optional>

#include "catalog/fare/base_fare.h"

namespace chepiao {

struct adult_fare {
  fare_parts parts;            // of the table's price
  minor_units public_price{};  // the parts' sum times factors
  minor_units executed{};
};

// What a passenger of this kind pays: the price that the areas have for the kind, else by the first
// rule that fits, else by the tariff's percentage. `sold_on` none: rules of the newest date.
minor_units price_for(tariff const&,
                      fare_journey const&,
                      passenger_type,
                      std::optional<service_day> sold_on,
                      adult_fare const&);

}  // namespace chepiao
