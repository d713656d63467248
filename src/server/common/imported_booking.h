#pragma once

#include "identity/accounts/identity.h"
#include "identity/accounts/imported_records.h"
#include "sales/command/reply.h"

namespace chepiao::api {

// Whether the order was imported, or has taken the place of one that was. The former system has
// invoiced its booking, so no paper may show its tax again. Blocks, and throws sql::error.
inline bool is_of_imported_booking(identity const& people, order_view const& order) {
  return order.is_opening ||
         (order.replaces && !people.imports().reference_of(order.booking()).empty());
}

}  // namespace chepiao::api
