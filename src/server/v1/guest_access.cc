#include "server/v1/guest_access.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "back_office/compensation/compensation_records.h"
#include "contract/booking.h"
#include "contract/order_quotes.h"
#include "contract/products.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/or_refusal.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/ip/ip_address.h"
#include "retail/order_notices/confirmation_email.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/message_order.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/contact_address.h"
#include "server/v1/endpoints.h"

namespace chepiao::api::v1 {
namespace {

constexpr auto kGuestOrdersReadMax = std::size_t{100};
constexpr auto kSiblingGuestsMax = std::size_t{64};

// The engine limits the unpaid orders of one account, and each checkout has its own. So other
// checkouts with the same email address count too, but only those from the caller's network: a
// stranger must not be able to block an address, or learn that it has just ordered.
result<void> check_other_checkouts(request_context const& c,
                                   account_id account,
                                   std::string_view peer) {
  auto const profile = c.accounts.accounts().profile_of(account);
  if (!profile) return refuse(refusal_code::unauthenticated);
  auto others = c.accounts.checkouts().with_address(profile->address(), kSiblingGuestsMax);
  std::erase_if(others, [&](account_id other) {
    auto const from = c.accounts.customers().last_sign_in_of(other);
    return other == account || !from || subscriber_of(from->address) != subscriber_of(peer);
  });
  auto unpaid = std::ptrdiff_t{0};
  for (auto const other : others) {
    auto const orders = TRY(guest_orders(c, {.account = other, .order = {}, .expires_at = {}}));
    unpaid += std::ranges::count(orders, order_status::reserved, &stored_order::status);
  }
  return unpaid < c.catalog.limits.unpaid_orders_per_account_max
             ? result<void>{}
             : refuse(refusal_code::unpaid_order_exists);
}

// The handlers check that an order belongs to the account, which is all that the buyer's own token
// needs.
result<void> check_link_opens(request_context const& c, guest_grant const& grant) {
  if (!grant.order) return {};
  auto const order = TRY(booking_order_in_path(c, grant.account));
  if (order == grant.order) return {};
  auto const opened = TRY(guest_orders(c, grant));
  return std::ranges::find(opened, order, &stored_order::order) != opened.end()
             ? result<void>{}
             : refuse(refusal_code::unknown_order);
}

result<void> check_guest_call(request_context const& c) {
  auto const& guests = c.accounts.checkouts();
  auto const grant = guests.verify(TRY(bearer_token(c.request)));
  if (!grant) return refuse(refusal_code::unauthenticated);
  if (auto const valid = check_guest_grant(c, *grant); !valid) {
    auto const code = valid.error().code;
    return refuse(row_of(code).http_status >= 500 ? code : refusal_code::unauthenticated);
  }
  if (c.operation.pattern.starts_with("/api/v1/orders/{id}") ||
      c.operation.pattern.starts_with("/api/v1/bookings/{reference}")) {
    return check_link_opens(c, *grant);
  }
  auto const is_new_order =
      c.operation.id == op::createOrder::kId || c.operation.id == op::orderCard::kId;
  if (!is_new_order && c.operation.id != op::quoteOrder::kId) return {};
  TRY(check_guest_checkout_on(c));
  if (grant->order) return refuse(refusal_code::account_required);
  auto const started = guests.started_at(grant->account);
  if (!started || c.time.now() >= *started + kGuestOrderingTime) {
    return refuse(refusal_code::unauthenticated);
  }
  return is_new_order ? check_other_checkouts(c, grant->account, c.request.peer) : result<void>{};
}

http::handler with_guest_scope(endpoint_table const& table, route_row& row) {
  return [env = table.environment, &operation = contract::operation_named(row.operation.id),
          next = std::make_shared<http::handler const>(std::move(row.handle))](
             http::request&& request, reply_to client) {
    if (!is_guest_caller(request.caller)) return (*next)(std::move(request), std::move(client));
    auto const shared = std::make_shared<reply_to>(std::move(client));
    auto job = [env, &operation, next, shared, received = std::move(request)]() mutable {
      auto const allowed = or_refusal([&] { return check_guest_call({env, operation, received}); });
      if (!allowed) return (*shared)->respond(refused(allowed.error()));
      (*next)(std::move(received), std::move(*shared));
    };
    if (!env->enqueue(pool_name::readers, operation.queue_priority, std::move(job))) {
      (*shared)->respond(refused(refusal_code::overloaded));
    }
  };
}

}  // namespace

// Without email or text messages a guest would have no way back to the order.
result<void> check_guest_checkout_on(request_context const& c) {
  return c.catalog.limits.guest_checkout == sale_limits::guest_rule::on && c.outbox != nullptr
             ? result<void>{}
             : refuse(refusal_code::guest_checkout_off);
}

result<void> check_guest_grant(request_context const& c, guest_grant const& grant) {
  if (!c.accounts.checkouts().is_current(grant) ||
      c.accounts.customers().is_disabled(grant.account)) {
    return refuse(refusal_code::guest_link_invalid);
  }
  if (c.time.now() < grant.expires_at) return {};
  auto const expiry = TRY(guest_grant_expiry(c, grant));
  return c.time.now() < expiry ? result<void>{} : refuse(refusal_code::guest_link_expired);
}

std::chrono::days guest_link_lifetime(back_office_db& records, order_id booking) {
  auto const earned = compensation::compensation_records{records}.earned_by(booking);
  return earned > minor_units{} ? kGuestRetention : kGuestLinkLifetime;
}

result<instant> guest_grant_expiry(request_context const& c, guest_grant const& grant) {
  auto expiry = grant.expires_at;
  if (!grant.order) return expiry;
  auto const orders = TRY(guest_orders(c, grant));
  if (orders.empty()) return expiry;
  auto const lifetime = guest_link_lifetime(c.records, orders.front().booking);
  for (auto const& each : orders) {
    if (was_ticketed(each)) expiry = std::max<instant>(expiry, journey_end(each) + lifetime);
  }
  return expiry;
}

result<std::vector<stored_order>> guest_orders(request_context const& c, guest_grant const& grant) {
  TRY(order_history(c).catch_up_to_show());
  if (!grant.order) return c.orders.orders_of(grant.account, "", kGuestOrdersReadMax).orders;
  auto booking = c.orders.find_booking(*grant.order).value_or(stored_booking{});
  std::ranges::reverse(booking.orders);
  return std::move(booking.orders);
}

result<void> confirm_bookings_again(request_context const& c, guest_grant const& grant) {
  auto const guest = reach_of(c.accounts, c.outbox, grant.account);
  if (!guest.gets_messages()) return {};
  auto const orders = TRY(guest_orders(c, grant));
  auto confirmed = std::set<order_id>{};
  for (auto const& order : orders) {
    if (!was_ticketed(order) || !confirmed.insert(order.booking).second) continue;
    auto const booking = c.orders.find_booking(order.order).value();
    auto const has_tickets =
        std::ranges::count(booking.orders, order_status::ticketed, &stored_order::status) > 0;
    // The old address may have got the news of a cancellation.
    auto const write = has_tickets ? confirmation_email : guest_link_email;
    auto email = write(c.accounts, c.orders, c.catalog, booking, recipient_of(guest));
    TRY(await_result<void>([&](auto done) { c.outbox->post(std::move(email), std::move(done)); }));
  }
  return {};
}

result<void> replace_guest_email(request_context const& c, email_change change) {
  auto const grant = guest_grant{.account = change.account, .order = {}, .expires_at = {}};
  auto const orders = TRY(guest_orders(c, grant));
  for (auto const& each : orders) {
    if (std::ranges::find(change.bookings, each.booking) == change.bookings.end()) {
      change.bookings.push_back(each.booking);
    }
  }
  auto const before = c.accounts.accounts().profile_of(change.account);
  TRY(await_result<void>(
      [&](auto done) { c.accounts.checkouts().correct_email(change, std::move(done)); }));
  if (c.outbox == nullptr || !before || before->address() == change.address) return {};
  // Only those of these bookings, or a guest could drop anybody's emails by naming their address.
  auto topics = std::vector<std::string>{};
  std::ranges::transform(change.bookings, std::back_inserter(topics), topic_of_booking);
  return await_result<void>([&](auto done) {
    c.outbox->drop_topics(std::move(topics), before->address(), std::move(done));
  });
}

void restrict_guests(endpoint_table& table) {
  for (auto& row : table.rows) {
    if (row.operation.access == contract::access_rule::guest) {
      row.handle = with_guest_scope(table, row);
    }
  }
}

}  // namespace chepiao::api::v1
