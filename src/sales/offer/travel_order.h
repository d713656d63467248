#pragma once

#include <cstddef>
#include <span>

#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/journeys/booking_view.h"

// The rule that a leg does not leave before the one that is listed before it, and leads to it, has
// arrived. Refusals: connection_broken, return_before_outward.

namespace chepiao {

result<void> check_leg_follows(timetable const&, std::span<journey_leg const>, std::size_t leg);

// For a seller on the agency channel, where the engine takes legs in any order because a PNR lists
// its segments as they were entered. Departures that overlap or do not run are left to the engine.
result<void> check_travel_order(timetable const&, std::span<leg_request const>);

}  // namespace chepiao
