#pragma once

#include <span>
#include <vector>

#include "sales/booking/state/book.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"

// The one rule for where a refund goes: to the payments of its booking, the latest first, each up
// to what it brought and has not got back. Which of the booking's orders is refunded does not
// matter, so a change cannot redirect money. Only where an agency has paid, and the passengers may
// be several payers, what was paid for somebody else's change comes last.

namespace chepiao {

// One for each payment of the orders in these slots, oldest first.
std::vector<refund_source> refund_sources(book const&, std::span<std::uint32_t const> slots);

// Takes the amount from the sources, and gives what they lack to the sandbox.
refund_route draw_refund(std::vector<refund_source>&, minor_units amount);

// Sends what a void voucher has paid to a new voucher, whose code only the booking's buyer gets.
refund_route replace_void_vouchers(book const&, order_id booking, refund_route);

// For what a quote returns. `order` is any of its booking.
refund_route route_of_refund(book const&, order_id order, quote_view const&);

// Puts the route into a quote, with a warning of the vouchers in it that cannot be spent.
void quote_route(book const&, refund_route, quote_view&);

// Records the route in each event of one decision that gives money back and has none yet. No
// decision both takes a payment and gives back money of the same booking.
void add_refund_routes(book const&, std::span<event>);

}  // namespace chepiao
