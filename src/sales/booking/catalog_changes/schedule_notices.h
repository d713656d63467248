#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/command/sale_limits.h"
#include "sales/event/event.h"

// What a buyer is told, and granted, when a catalog version changes tickets.

namespace chepiao {

// A ticket that gets another time, train number or seat.
struct changed_ticket {
  std::uint8_t index = 0;
  leg_facts leg;  // as it will run
};

// The times that a live ticket has once all departures have followed the version; nothing if it
// will not be travelled with.
using future_times = std::function<std::optional<journey_times>(ticket_row const&)>;

// `changed` is in order of index.
order_affected schedule_notice(book const&,
                               sale_limits const&,
                               std::uint32_t slot,
                               std::vector<changed_ticket> const& changed);

// protect_journeys() for the booking of this order, by its future times.
std::vector<order_affected> protect_retimed(
    book const&, sale const&, std::uint32_t slot, future_times const&, instant now);

}  // namespace chepiao
