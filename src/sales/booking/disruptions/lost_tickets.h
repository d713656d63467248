#pragma once

#include <cstddef>
#include <cstdint>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// Ticket `index` of an order, in a mask of its tickets.
// The tickets of the order that lose their place, with those that go when they do: the other parts
// of a leg, and children who would be left alone.
ticket_mask with_companions(book const&, std::uint32_t slot, ticket_mask lost);

// Ends an unpaid order that the operator cannot serve.
order_cancelled cancel_hold(book const&, std::uint32_t slot);

// The refund in full of tickets of one booking that the operator does not carry.
struct lost_refund {
  std::vector<event> events;
  bool changes_booking = false;  // the next refund of the booking must be decided after it
};
lost_refund refund_lost_tickets(book const&, sale const&, ticket_set const&, instant now);

}  // namespace chepiao
