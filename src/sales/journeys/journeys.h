#pragma once

#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/journeys/booking_view.h"

// The journeys of a booking. They are derived from its tickets and never stored, so the engine,
// the order store and orders of earlier releases share one definition. Pure.

namespace chepiao {

// Refunded and changed tickets are left out, and so is a change that awaits payment. A lost leg
// stays until it is rebooked.
std::vector<party_journey> booking_journeys(std::span<order_view const> orders,
                                            timetable const&,
                                            sale_limits const&);

// The same for each passenger alone: one list a passenger, in order of travel.
using travel_plan = std::vector<party_journey>;
std::vector<travel_plan> travel_plans(std::span<order_view const> orders,
                                      timetable const&,
                                      sale_limits const&);

// The route of a leg whose first and last part are these.
ticket_route joined_route(ticket_route const& first, ticket_route const& last);

}  // namespace chepiao
