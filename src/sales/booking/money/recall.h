#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/result.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

// The steps that give money back for an order that has left the engine. See ADR 42. Each may refuse
// an outdated copy as `overloaded`.

namespace chepiao {

// Refusal: not_refundable, if its booking is still live.
result<void> check_recall(book const&, past_order const&);

// Refusal: payment_not_refundable.
result<refund_route> route_of_past_refund(book const&, past_order const&, minor_units);

// The voucher that takes a refund as credit. Refusal: credit_not_available.
result<voucher_id> credit_of_past_order(book const&, past_order const&);

// Adds the events that precede the refund, and names the stand-ins of counter payments in `route`.
result<void> add_recall(
    book const&, past_order const&, std::uint64_t number, refund_route&, std::vector<event>&);

}  // namespace chepiao
