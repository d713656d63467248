#pragma once

#include <cstddef>

#include "back_office/departure_board/departure_chart.h"
#include "catalog/fare/products.h"

namespace chepiao {

// Who a cancellation, a shorter run or other coaches would affect, as of the chart.
struct disruption_estimate {
  std::size_t passengers = 0;
  std::size_t orders = 0;
  std::size_t tickets = 0;
  std::size_t without_place = 0;   // tickets that would be moved to another departure or refunded
  std::size_t waiting_orders = 0;  // that wait for something that would no longer run
  std::size_t without_extra_seat = 0;  // passengers who may not sit on a seat of their extra
};

// If only this part ran. Equal stops mean a cancellation.
disruption_estimate estimate_shortening(departure_chart const&, stop_index from, stop_index to);

// Counts are lower bounds: the engine also moves a party to keep it together, and may find no seat
// that is free all the way.
disruption_estimate estimate_coach_swap(departure_chart const&,
                                        formation const&,
                                        product_book const&);

}  // namespace chepiao
