#pragma once

#include <cstdint>
#include <optional>

#include "catalog/fare/fare_of.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/sale.h"

namespace chepiao {

// What of the sale fares depend on.
struct moment_of_sale {
  selling_rules const& rules;
  leg_place const& place;
  instant now;
  leg_field field;
};

// The sold share of the class's seats on the stretch, per mille.
std::int32_t load_permille(leg_place const&, stretch);

fare_question fare_question_of(moment_of_sale const&,
                               stretch,
                               passenger_ref const&,
                               std::int32_t load_permille,
                               std::optional<seat_position> berth);

// What the passenger pays there; without a berth, for the dearest. Refusals: no_fare, also
// where it is more than a ticket may cost.
result<fare_answer> leg_fare(moment_of_sale const&,
                             stretch,
                             passenger_ref const&,
                             std::int32_t load_permille,
                             std::optional<seat_position> berth);

bool is_berth(seat_position);

}  // namespace chepiao
