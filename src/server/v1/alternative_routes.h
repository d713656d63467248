#pragma once

#include <optional>
#include <vector>

#include "sales/journeys/booking_view.h"
#include "server/endpoint/context.h"

// Route planning for a journey that is already booked. Slow: call it on the planners' pool.

namespace chepiao::api::v1 {

struct alternative_criteria {
  std::optional<service_day> date;  // none: the journey's own day and the next
  sales_channel channel;
  std::vector<station_id> to;  // empty: its own destination
};

struct alternative_route {
  // From the journey's first open leg on. Those that are kept have tickets, and new ones have none.
  std::vector<journey_leg> legs;
  std::vector<ticket_id> replaced;
};

// Routes with room for the party and its extras, by expected times. They start at the first open
// leg, or keep the trains before the first broken one. Those closest to the booked journey come
// first.
std::vector<alternative_route> alternative_routes(public_context const&,
                                                  party_journey const&,
                                                  alternative_criteria const&);

}  // namespace chepiao::api::v1
