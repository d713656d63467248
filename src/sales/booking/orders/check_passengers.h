#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// Tickets, by slot, that count as not there: what is asked for replaces them.
struct overlooked_tickets {
  std::span<std::uint32_t const> slots{};

  bool contains(std::uint32_t slot) const { return std::ranges::count(slots, slot) > 0; }
};

// Would these journeys be more than a student may make in a year?
bool are_trips_used_up(book const&,
                       selling_rules const&,
                       passenger_ref const&,
                       std::span<leg_place const>,
                       overlooked_tickets);

// May each of them make these journeys beside those that their documents have tickets for, whoever
// bought those? Refusals: ticket_exists, journey_conflict, student_trips_used_up. Nothing is told
// of the other order.
result<void> check_passengers(book const&,
                              sale const&,
                              std::span<passenger_ref const>,
                              std::span<leg_place const>,
                              overlooked_tickets);

}  // namespace chepiao
