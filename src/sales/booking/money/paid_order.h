#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/result.h"
#include "sales/booking/state/book.h"
#include "sales/event/event.h"

namespace chepiao {

// What a payment of all that is due leads to: tickets, or a place in the queue of those who wait.
// Requires an order that is INIT or RESERVED.
void add_paid(
    book const&, std::uint32_t slot, payment_method, std::vector<event>&, bool is_test = false);
order_status status_once_paid(book const&, std::uint32_t slot);

// Whether it holds seats for a ride that a realtime feed has cancelled.
bool holds_cancelled_ride(book const&, std::uint32_t slot);

// Refusals: hold_expired, not_payable, departure_cancelled.
result<void> check_payable(book const&, std::uint32_t slot, instant now);

}  // namespace chepiao
