#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sales/booking/book.h"
#include "sales/booking/recorded_route.h"
#include "sales/command/sale_limits.h"
#include "sales/event/event.h"

// What a buyer is told, and granted, when a catalog version changes tickets.

namespace chepiao {

// Whether the leg leaves or arrives so far from what was sold that fees are waived.
bool is_far_from_sold(sale_limits const&, leg_facts const& sold, leg_facts const& now);

// A ticket that gets another time, train number or seat.
struct changed_ticket {
  std::uint8_t index = 0;
  leg_facts leg;  // as it will run
};

// The times that a live ticket has once all departures have followed the version; nothing if it
// will not be travelled with.
using future_times = std::function<std::optional<journey_times>(ticket_row const&)>;

// `changed` is in order of index. A broken connection makes all tickets of the order fee-free.
order_affected schedule_notice(book const&,
                               sale_limits const&,
                               std::uint32_t slot,
                               std::vector<changed_ticket> const& changed,
                               future_times const&);

}  // namespace chepiao
