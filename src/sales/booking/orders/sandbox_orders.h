#pragma once

#include <cstdint>

#include "sales/booking/state/book.h"

namespace chepiao {

// Whether an order with this status is a test order: one that was paid through the sandbox or in a
// provider's test mode, or whose tickets were given in exchange for those of a test order.
bool is_test_order(book const&, std::uint32_t slot, order_status);

inline bool awaits_payment(order_row const& o) {
  return o.status == order_status::reserved || o.status == order_status::init;
}

// What an order that awaits payment already has: from vouchers, passes and the tickets that it
// replaces.
struct money_kinds {
  bool has_test = false;
  bool has_real = false;
};
money_kinds money_so_far(book const&, std::uint32_t slot);

}  // namespace chepiao
