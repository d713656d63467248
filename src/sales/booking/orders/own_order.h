#pragma once

#include <cstdint>

#include "platform/base/result.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// For who may do something with the orders of others. Refusal: unknown_order.
inline result<std::uint32_t> any_order(book const& b, order_id order) {
  auto const slot = b.slot_of(order);
  if (slot == book::kNone) return refuse(refusal_code::unknown_order);
  return slot;
}

// The slot of an order that is this account's. A foreign order does not exist: unknown_order.
inline result<std::uint32_t> own_order(book const& b, order_id order, account_id account) {
  auto const slot = b.slot_of(order);
  if (slot == book::kNone || b.owner(b.order(slot)) != account) {
    return refuse(refusal_code::unknown_order);
  }
  return slot;
}

}  // namespace chepiao
