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

// `percent` of a fare, rounded to the tariff's step. Rounding never makes a reduced fare dearer
// than the full one or free, nor a raised fare cheaper.
minor_units share_of_fare(tariff const&, minor_units fare, std::int32_t percent);

}  // namespace chepiao
