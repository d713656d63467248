#pragma once

#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// Whether an order with this status is a test order: one that was paid through the sandbox or in a
// provider's test mode, or whose tickets were given in exchange for those of a test order.
bool is_test_order(book const&, std::uint32_t slot, order_status);

}  // namespace chepiao
