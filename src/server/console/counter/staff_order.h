#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sales/orders/order_service.h"
#include "server/console/audit_snapshots.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/endpoint_table.h"

// The order that a staff request names, and commands on it. Every function blocks.

namespace chepiao::api::console {

struct staff_order {
  order_view order;
  bool is_past = false;  // it has left the engine, so no command applies to it
};

// Refusals: unknown_order, overloaded.
result<staff_order> load_staff_order(request_context const&, order_id);

// For what moves seats or money. Refusals: unknown_order, overloaded, own_order.
result<staff_order> others_order_in(request_context const&);

// The order in the path, or with the scope "booking" all orders of its booking, oldest first.
result<std::vector<order_view>> orders_in_scope(request_context const&, std::string_view scope);

// The order, then the others of its booking: a refund may go back to a payment of any of them.
result<std::vector<order_id>> cash_orders_of(request_context const&, order_view const&);

// The fees that cannot go back the way they were paid, and so only as a voucher. Without what the
// buyer has taken back through the payment provider.
minor_units unreturnable_fees(request_context const&, found_booking const&);

// A reseller sells through the agency channel, and anybody else through the counter's.
sales::order_service counter_orders(request_context const&);

// That of its booking's first order.
result<sales_channel> channel_of_order(request_context const&, order_id);

// Whether the caller may see the code of the order's gift card or credit, to hand it over: for a
// short while after they have sold it or made the refund, and only if it was sold at a counter.
bool may_see_voucher(request_context const&, order_id);

// Lets the order's timeline name the staff member: the journal has the command as the owner's.
void record_clerk(request_context const&, reply const& decided);

// Decides a command for the order's owner, once for this staff member and Idempotency-Key.
result<reply> submit_for_owner(request_context const&,
                               sales::order_command,
                               std::string_view meaning);

// The same for a command that names the staff member itself.
result<reply> submit_as_staff(request_context const&, command_body, std::string_view meaning);

// The caller's request, as order_recalled and tender_corrected identify it.
struct request_hashes {
  std::uint64_t request = 0;
  std::uint64_t digest = 0;
};
result<request_hashes> hashes_of_request(request_context const&, std::string_view meaning);

// A quote that has expired, so a command with it can only be answered as a repeat. The waiting room
// may refuse the retry of a request that it once let through, and that must not hide the order.
constexpr auto kRepeatOnly = quoted_cost{};

// The waiting room's refusal in place of the one that kRepeatOnly caused.
result<reply> unless_turned_away(result<reply>, result<std::optional<hall_admission>> const&);

// The parts of a response that the audit log keeps: ids and money, and no name or note.
std::string counter_audit_summary(http::response const&);
inline constexpr auto kCounterOrderAudit = audit_hooks{order_snapshot, counter_audit_summary};

}  // namespace chepiao::api::console
