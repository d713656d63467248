#pragma once

#include <cstdint>
#include <vector>

#include "sales/booking/book.h"
#include "sales/event/event.h"

namespace chepiao {

// What a payment of all that is due leads to: tickets, or a place in the queue of those who wait.
// Requires an order that is INIT or RESERVED.
void add_paid(
    book const&, std::uint32_t slot, payment_method, std::vector<event>&, bool is_test = false);
order_status status_once_paid(book const&, std::uint32_t slot);

// Whether it holds seats for a ride that a realtime feed has cancelled.
bool holds_cancelled_ride(book const&, std::uint32_t slot);

}  // namespace chepiao
