#pragma once

#include <memory>

#include "platform/base/ids.h"
#include "sales/booking/state/itinerary_pool.h"
#include "sales/event/itinerary.h"

namespace chepiao {

struct route_part {
  departure_id departure;
  shared_route route;
  stop_index from{};
  stop_index to{};
};

// What the book remembers of a ticket once its departure has changed. A ticket without one is as it
// was sold, on the present route of its departure.
struct ticket_history {
  route_part sold;
  route_part latest;       // stays as it is once the ticket is gone or has lost its place
  bool cancelled = false;  // its train did not run when the ticket ended
  bool fee_free = false;
  bool notified_missed = false;
  seconds notified_delay{};
  std::shared_ptr<leg_facts const> alternative{};
};

}  // namespace chepiao
