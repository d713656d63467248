#pragma once

#include <span>

#include "sales/booking/after_sale/replaced_legs.h"
#include "sales/booking/orders/check_leg.h"

namespace chepiao {

// Whether the operator owes the passenger these legs at the old fare: a disruption has freed the
// old ones, and the new ones make the same journey in a comparable class, within a week of it and
// without a needless detour.
bool is_route_owed(point_of_sale const&, replaced_legs const&, std::span<leg_place const>);

}  // namespace chepiao
