#pragma once

#include <span>
#include <vector>

#include "sales/booking/orders/check_leg.h"
#include "sales/journeys/journeys.h"

namespace chepiao {

// The checks that keep a hold, a change or a move from making a journey impossible. They go by
// expected times. Refusals: connection_broken, return_before_outward.

// The legs as they are expected to run; they have no tickets.
std::vector<journey_leg> expected_legs(timetable const&, std::span<leg_place const>);

// For the legs of a new order, which do not overlap.
result<void> check_order_connects(selling_rules const&, std::span<leg_place const>, sales_channel);

// For the new legs of a change: they are one journey.
result<void> check_route_connects(selling_rules const&, std::span<journey_leg const>);

// Whether a passenger can travel `route` instead of the tickets `replaced`, between the legs that
// stay. A passenger may put it before or after a journey between other places; a move may not.
enum class leg_order : std::uint8_t { of_related_journeys, of_all_journeys };
result<void> check_route_fits(selling_rules const&,
                              travel_plan const&,
                              ticket_set const& replaced,
                              std::span<journey_leg const> route,
                              leg_order = leg_order::of_related_journeys);

}  // namespace chepiao
