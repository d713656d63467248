#pragma once

#include <algorithm>

#include "sales/command/reply.h"

namespace chepiao {

// Delays are announced for each stop, so one that is cleared further on could otherwise put the
// arrival before the departure.
inline instant expected_arrival(leg_facts const& leg, leg_status const& status) {
  return std::max(leg.to.at + status.arrival_delay, leg.from.at + status.departure_shift());
}

inline instant expected_arrival(ticket_route const& route) {
  return expected_arrival(route.current(), route.status);
}

inline instant expected_departure(ticket_route const& route) {
  return route.current().from.at + route.status.departure_shift();
}

}  // namespace chepiao
