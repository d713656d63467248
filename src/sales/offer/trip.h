#pragma once

#include <span>

#include "sales/offer/ticket_price.h"

namespace chepiao {

// All that one passenger of a booking travels.
struct trip {
  boost::container::small_vector<ticket_price*, 2> tickets{};
  boost::container::small_vector<offered_leg const*, 2> legs{};  // in order of travel
  std::size_t first_leg_back = 0;                                // 0: it is no round trip

  bool is_way_back(offered_leg const*) const;
};

boost::container::small_vector<trip, 4> trips_of(timetable const&, std::span<ticket_price>);

// Sets the transfer fares of the trip's journeys. A journey that is as it was sold keeps them. Any
// other earns today's, of which sold tickets get at most what they had.
void earn_transfer_fares(point_of_sale const&, trip const&);

}  // namespace chepiao
