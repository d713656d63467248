#include <algorithm>
#include <array>
#include <memory>
#include <string_view>
#include <utility>

#include "agency/service/account_sales.h"
#include "agency/service/cloud.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/or_refusal.h"
#include "identity/accounts/reseller_role.h"
#include "platform/base/check.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/console/counter/staff_order.h"
#include "server/resellers/counter.h"
#include "server/resellers/endpoints.h"

// The one check between a reseller and the counter's operations.

namespace chepiao::api::resellers {
namespace {

// The operations of the role whose path names no order. Each finds only what is the caller's.
constexpr auto kWithoutOrder = std::to_array<std::string_view>(
    {"listTenders", "quoteCounterOrder", "createCounterOrder", "createCounterCardOrder",
     "searchOrders", "getOwnReseller", "listOwnResellerSales", "getOwnStatement"});

bool names_order(contract::operation const& operation) {
  return operation.pattern.starts_with("/api/v1/admin/orders/{id}") ||
         operation.pattern.starts_with("/api/v1/admin/counter/orders/{id}") ||
         operation.pattern.starts_with("/api/v1/admin/bookings/{reference}");
}

result<void> check_own_order(request_context const& c) {
  auto const id = booking_order_in_path(c, std::nullopt);
  auto const found = id ? console::load_staff_order(c, *id) : std::unexpected{id.error()};
  if (!found && is_temporary(found.error().code)) return std::unexpected{found.error()};
  return found && agency::is_customer_of(*c.agencies, c.caller, found->order.account)
             ? result<void>{}
             : refuse(refusal_code::unknown_order);
}

result<void> admit_reseller(request_context const& c) {
  auto const terms = TRY(own_terms(c));
  auto const id = c.operation.id;
  if (names_order(c.operation)) {
    TRY(check_own_order(c));
    return id == "redeemAnyVoucher" ? check_may_sell(c, terms) : result<void>{};
  }
  if (id != "createCounterOrder" && id != "createCounterCardOrder") return {};
  TRY(check_may_sell(c, terms));
  auto const guest = c.accounts.guests().id_for(c.caller, TRY(idempotency_key(c.request)));
  return agency::claim_customer(*c.agencies, c.caller, guest);
}

// Authorization read an earlier book, in which the caller may still have been a reseller.
bool holds_permission(access_book const& book, account_id caller, permission what, instant now) {
  return row_of(what).over == permission_row::reach::part ? book.may_somewhere(caller, what, now)
                                                          : book.may(caller, what, {}, now);
}

http::handler with_reseller_scope(endpoint_table const& table,
                                  route_row const& row,
                                  http::handler const& own) {
  return [env = table.environment, &operation = contract::operation_named(row.operation.id),
          required = permission_of(row.operation.id), usual = row.handle,
          next = std::make_shared<http::handler const>(own)](http::request&& request,
                                                             reply_to client) {
    auto const& accounts = env->leader->accounts;
    auto const caller = account_of(accounts, request);
    if (!caller) return client->respond(refused(caller.error()));
    auto const book = accounts.access().book();
    auto const now = env->node.time.now();
    if (!is_reseller(*book, *caller, now)) {
      if (!holds_permission(*book, *caller, required, now)) {
        return client->respond(refused(refusal_code::not_allowed));
      }
      return usual(std::move(request), std::move(client));
    }
    auto const shared = std::make_shared<reply_to>(std::move(client));
    auto job = [env, &operation, next, shared, received = std::move(request)]() mutable {
      auto const allowed = or_refusal([&] { return admit_reseller({env, operation, received}); });
      if (!allowed) return (*shared)->respond(refused(allowed.error()));
      (*next)(std::move(received), std::move(*shared));
    };
    if (!env->enqueue(pool_name::counter, operation.queue_priority, std::move(job))) {
      (*shared)->respond(refused(refusal_code::overloaded));
    }
  };
}

}  // namespace

void restrict_to_own_sales(endpoint_table& table) {
  auto replaced = endpoint_table{*table.environment};
  add_counter_endpoints(replaced);
  for (auto& row : table.rows) {
    auto const id = row.operation.id;
    auto const permission = permission_named(id);
    if (!permission || !reseller_role().may.test(std::to_underlying(*permission))) continue;
    CHECK(names_order(row.operation) || std::ranges::count(kWithoutOrder, id) > 0);
    auto const own = std::ranges::find(replaced.rows, id,
                                       [](route_row const& each) { return each.operation.id; });
    row.handle =
        with_reseller_scope(table, row, own == replaced.rows.end() ? row.handle : own->handle);
  }
}

}  // namespace chepiao::api::resellers
