#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sales/orders/order_service.h"
#include "server/console/counter/counter_routes.h"

// The order that a staff request names, and commands on it. Every function blocks.

namespace chepiao::api::counter {

struct staff_order {
  account_id staff{};
  order_view order;
  bool is_past = false;  // it has left the engine, so no command applies to it
};

// Refusals: unauthenticated, unknown_order, overloaded.
result<staff_order> any_order_in(dependencies const&, http::request const&);
// For what moves seats or money. Also refuses the caller's own order: own_order.
result<staff_order> others_order_in(dependencies const&, http::request const&);

// The order, then those that it replaces through changes.
result<std::vector<order_id>> order_lineage(dependencies const&, order_view const&);

inline sales::order_service counter_orders(dependencies const& deps) {
  return {deps.sales, sales::order_source::counter};
}

// Lets the order's timeline name the staff member: the journal has the command as the owner's.
void record_clerk(dependencies const&, reply const& decided, account_id staff);

// Decides a command for the order's owner, once for this staff member and Idempotency-Key.
result<reply> submit_for_owner(dependencies const&,
                               http::request const&,
                               account_id staff,
                               sales::order_command,
                               std::string_view meaning);

// A quote that has expired, so a command with it can only be answered as a repeat. The waiting room
// may refuse the retry of a request that it once let through, and that must not hide the order.
constexpr auto kRepeatOnly = quoted_cost{};

// The waiting room's refusal in place of the one that kRepeatOnly caused.
result<reply> unless_turned_away(result<reply>, result<std::optional<hall_admission>> const&);

// Refuses any body but none or {}.
result<void> check_empty_body(http::request const&);

}  // namespace chepiao::api::counter
