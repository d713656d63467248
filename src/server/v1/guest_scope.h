#pragma once

#include <vector>

#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "sales/command/sale_limits.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"

namespace chepiao::api::v1 {

// The rules for callers with a guest token, beyond the list of operations in guest_caller.h.
struct guest_scope {
  sale_limits const& limits;
  identity const& accounts;
  past_orders history;
  outbound::outbox* mail;  // null: there is no mail server
  clock const& time;

  // Without email a guest would have no way back to the order. Refusal: guest_checkout_off.
  result<void> check_enabled() const;

  // The orders that the grant opens, newest first. Refusal: overloaded. Blocks.
  result<std::vector<stored_order>> orders_of(guest_grant const&) const;

  // Wraps the handlers of the rows that guests may call. A link then opens only its own orders and
  // places none, and the token of an erased guest opens nothing. Other callers pass straight on.
  void restrict(route_table&) const;
};

}  // namespace chepiao::api::v1
