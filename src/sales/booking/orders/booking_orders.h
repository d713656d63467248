#pragma once

#include <span>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/journeys/journeys.h"

namespace chepiao {

constexpr auto kOrdersPerBookingMax = std::size_t{64};

// The orders of a booking in the book. `slot` is that of any of them.

// The first order's id.
order_id booking_id(book const&, std::uint32_t slot);
// Each after the order that it replaces; without changes that ended unpaid.
std::vector<std::uint32_t> booking_slots(book const&, std::uint32_t slot);
std::vector<order_view> booking_orders(book const&, std::uint32_t slot);
std::vector<travel_plan> booking_plans(book const&, sale const&, std::uint32_t slot);

// False for the usual order of one leg without changes, which needs none of the above.
bool may_have_connections(book const&, std::uint32_t slot);

std::vector<std::uint32_t> ticket_slots(book const&, ticket_set const&);

// Refusal: unknown_ticket, for one that is not of this booking.
result<ticket_set> tickets_of_booking(book const&, std::uint32_t slot, std::span<ticket_id const>);

}  // namespace chepiao
