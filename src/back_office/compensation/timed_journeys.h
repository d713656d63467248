#pragma once

#include <vector>

#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/journeys/booking_view.h"
#include "sales/read_model/order_store.h"

// How late each passenger of a booking is. Pure.

namespace chepiao::compensation {

// The origin or the destination of a journey.
struct journey_end_times {
  leg_end promised;  // what the passenger bought, or last chose freely
  leg_end actual;    // expected, until it has passed
  instant bought_at{};
  seconds announced{};  // the delay that was known then

  milliseconds delay() const { return actual.at - promised.at; }
};

// One passenger's journey.
struct timed_journey {
  std::vector<journey_leg> legs;
  journey_end_times departure;
  journey_end_times arrival;
  std::vector<departure_id> departures;  // of its legs, and of those that disruptions replaced
  bool is_broken = false;                // it cannot be travelled as it is booked

  std::vector<ticket_id> tickets() const;
};

// The paid journeys, without refunded tickets. A move by the operator, a free new route and a
// change of seats or extras keep the times that were promised before.
std::vector<timed_journey> timed_journeys(stored_booking const&,
                                          timetable const&,
                                          sale_limits const&);

// Requires that the booking has it.
stored_order const& order_in(stored_booking const&, order_id);

}  // namespace chepiao::compensation
