#pragma once

#include <cstdint>
#include <vector>

#include "sales/booking/catalog_changes/changed_departures.h"
#include "sales/booking/catalog_changes/new_course.h"
#include "sales/booking/state/book.h"
#include "sales/command/sale_limits.h"
#include "sales/event/event.h"

namespace chepiao {

// What a catalog version does to the waitlist of one departure.
struct waitlist_change {
  std::vector<departure_revised::wish_update> updates;
  std::vector<order_id> ended;  // orders that have nothing left to wait for
  std::uint32_t waiting = 0;    // orders that could be served on the departure until now
  std::uint32_t lost = 0;       // those that no longer can
  bool is_retimed = false;      // somebody waits for another time or number now
};

// `course` is null for a departure that is withdrawn. Its wishes stay as they are, in case it comes
// back.
waitlist_change change_waitlist(book const&,
                                waitlist_limits const&,
                                changed_departure const&,
                                new_course const* course,
                                instant now);

// The events for requests that lose a train when only `runs` of the departure is run from now on;
// an empty stretch if it is cancelled. A request with nothing left to wait for ends.
std::vector<event> cut_waitlist(book const&, departure_id, stretch runs, instant now);

// The notices for paid requests whose train a realtime feed cancels or brings back. They keep
// waiting, since the feed may take it back.
std::vector<order_affected> waitlist_notices(book const&,
                                             departure_row const&,
                                             departure_status const& next,
                                             instant now);

}  // namespace chepiao
