#pragma once

#include <span>
#include <vector>

#include "sales/booking/orders/check_leg.h"
#include "sales/command/command.h"

// The seats of imported tickets.

namespace chepiao {

struct opening_seat {
  leg_place place;
  seat_index seat{};
  named_seat name;
};

// A seat for each ticket, as if all were sold at once. Named seats go first, and an earlier ticket
// before a later one. Quotas and the sale's opening do not apply. Refusals: those of check_leg,
// unknown_seat, seat_taken, seat_named_twice, sold_out.
std::vector<result<opening_seat>> find_opening_seats(book const&,
                                                     sale const&,
                                                     std::span<opening_ticket const>,
                                                     instant now);

}  // namespace chepiao
