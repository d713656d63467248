#pragma once

#include <algorithm>

#include "sales/event/event.h"

// How the folds know a test order. A change is one if the order that it replaces is.

namespace chepiao {

// An order for which nothing was due has the sandbox as its method.
inline bool makes_test_order(payment_captured const& e) {
  return e.is_test || (e.method == payment_method::sandbox && e.amount > minor_units{});
}

inline bool makes_test_order(order_reserved const& e) {
  return std::ranges::any_of(e.tickets, [](held_ticket const& each) {
    return each.offer->pass && each.offer->pass->is_test;
  });
}

}  // namespace chepiao
