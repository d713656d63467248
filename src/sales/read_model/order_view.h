#pragma once

#include <string_view>

#include "sales/command/reply.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// A stored order in the form that the engine gives a live one. The store does not keep `due`,
// `checked_in` or `outlook`, so those are empty.
order_view view_of(stored_order);

// Whether an order of this status has or had valid tickets.
constexpr bool was_ticketed(order_status status) {
  return status == order_status::ticketed || status == order_status::refunded ||
         status == order_status::changed;
}

// The name of a status in every interface: "RESERVED".
std::string_view status_name(order_status);

}  // namespace chepiao
