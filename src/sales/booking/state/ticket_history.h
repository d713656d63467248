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

// What order_affected has granted to a ticket beyond `fee_free`.
struct travel_rights {
  bool is_lasting = false;
  bool may_alight = false;  // it was checked in when it got a lasting right
  bool is_kept = false;
  bool may_be_moved = false;  // it is kept, and replacements were named since
  friend bool operator==(travel_rights const&, travel_rights const&) = default;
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
  travel_rights rights{};
};

}  // namespace chepiao
