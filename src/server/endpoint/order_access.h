#pragma once

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sales/orders/order_service.h"
#include "sales/read_model/payment_archive.h"
#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/common/ticket_papers.h"
#include "server/endpoint/context.h"
#include "server/middleware/doorkeeper.h"
#include "server/middleware/route.h"

// What the handlers of passengers and staff read and render orders with. Only order_history() may
// outlive the context.

namespace chepiao::api {

inline order_text order_renderer(request_context const& c) {
  return {c.schedule, c.version.names, c.accounts, c.orders};
}

inline v1::past_orders order_history(request_context const& c) {
  return {c.sales, c.projection};
}

inline payment_archive archived_payments(request_context const& c) {
  return {c.sales, c.projection, c.orders};
}

inline ticket_papers ticket_documents(request_context const& c) {
  return {c.schedule,      c.catalog.prices(), *c.catalog.content.rules,      c.accounts,
          c.ticket_signer, c.rail_signer,      c.version.facts.operator_name, c.earlier_rates};
}

inline doorkeeper waiting_room_check(request_context const& c) {
  return {c.schedule, c.waiting_rooms, c.admissions, c.time};
}

// The route's first placeholder. Refusal: unknown_order.
result<order_id> order_id_in_path(public_context const&);

// In the next three, staff give no `owner`, and another owner's order is like none.
// Nothing if the engine does not have the order, which may then be in the store.
async_result<std::optional<order_view>> find_live_order(request_context const&,
                                                        order_id,
                                                        std::optional<account_id> owner);
// From the order store. Blocks. Refusals: unknown_order, and those of catch_up_to_show().
result<order_view> find_stored_order(request_context const&,
                                     order_id,
                                     std::optional<account_id> owner);
// From the engine, or else from the store.
async_result<order_view> find_order(request_context const&,
                                    order_id,
                                    std::optional<account_id> owner);

// make(the caller's order) on that pool, for what takes long to make.
template <typename Make>
auto with_own_order(request_context const& c, order_id id, pool_name pool, Make const& make) {
  return find_order(c, id, c.caller).then([&c, pool, make](order_view found) {
    return c.run_on(pool, [make, order = std::move(found)] { return make(order); });
  });
}

// Decides a buyer's command, once per idempotency key; see request_key_of().
async_result<reply> submit_order_command(request_context const&,
                                         sales::order_command,
                                         std::string_view key,
                                         std::string_view meaning);

// Blocks.
std::vector<contract::rendered_json> render_orders(request_context const&,
                                                   std::vector<stored_order>);

enum class passenger_names : bool { whole, masked };

// Does not block: passengers' names that are not cached are read on a pool.
async_result<contract::rendered_json> render_order(request_context const&,
                                                   order_view,
                                                   passenger_names = passenger_names::whole);

// X-Data-Seq and Idempotency-Replayed, for the response to a command.
header_fields decision_headers(request_context const&, reply const& decided);

// The command's order with those headers, and with Location if the operation's status is 201.
using order_response = with_headers<contract::rendered_json>;
async_result<order_response> decided_order(request_context const&,
                                           reply decided,
                                           passenger_names = passenger_names::whole);
// The same for the callbacks of holds and payments.
void respond_with_order(request_context const&, reply decided, reply_to);

}  // namespace chepiao::api
