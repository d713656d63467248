#pragma once

#include <span>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The events for the broken journeys of a booking: one that notifies for each newly missed train,
// and silent ones that free the other tickets that are not travelled yet. `orders` are those of
// booking_orders(), as they will be after the record.
enum class next_trains : std::uint8_t { offered, not_offered };
std::vector<order_affected> protect_journeys(book const&,
                                             sale const&,
                                             std::span<order_view const> orders,
                                             instant now,
                                             next_trains = next_trains::offered);

// Adds those for a change that is being paid: its trains may have changed while it was held.
// Nothing for other orders.
void protect_paid_change(
    book const&, sale const&, std::uint32_t slot, instant now, std::vector<event>&);

}  // namespace chepiao
