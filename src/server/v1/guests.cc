#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contract/booking.h"
#include "contract/order_quotes.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/or_refusal.h"
#include "identity/accounts/personal_text.h"
#include "notify/outbox/outbox.h"
#include "platform/base/order_reference.h"
#include "platform/ip/ip_address.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/guest_link.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/common/guest_caller.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/endpoints.h"

// Guest checkout: starting one, opening a link, sending a lost link again, and what a token opens.

namespace chepiao::api::v1 {
namespace {

constexpr auto kGuestOrdersReadMax = std::size_t{100};
constexpr auto kSiblingGuestsMax = std::size_t{64};
constexpr auto kGuestsPerAddressMax = std::size_t{500};

// Without email a guest would have no way back to the order.
result<void> check_guest_checkout_on(request_context const& c) {
  return c.catalog.limits.guest_checkout == sale_limits::guest_rule::on && c.mail != nullptr
             ? result<void>{}
             : refuse(refusal_code::guest_checkout_off);
}

// The orders that the grant opens, newest first. Blocks.
result<std::vector<stored_order>> guest_orders(request_context const& c, guest_grant const& grant) {
  TRY(order_history(c).catch_up_to_show());
  auto all = c.orders.orders_of(grant.account, "", kGuestOrdersReadMax).orders;
  if (!grant.order) {
    return all;
  }
  auto opened = std::vector<order_id>{*grant.order};
  for (auto i = std::size_t{0}; i < opened.size(); ++i) {
    for (auto const& each : all) {
      if (each.replaces && each.replaces->order == opened[i]) {
        opened.push_back(each.order);
      }
    }
  }
  std::erase_if(all, [&](stored_order const& each) {
    return std::ranges::find(opened, each.order) == opened.end();
  });
  return all;
}

// A guest uses up the same allowance as a new account, so it is no cheaper way to a fresh identity.
async_result<contract::GuestSession> begin_guest_checkout(request_context const& c,
                                                          contract::NewGuest const& body) {
  auto contact = guest_contact{};
  auto const email = TRY(personal_text(body.email, "email"));
  contact.email = TRY(normal_email(email));
  contact.language = language_from_code<outbound::language>(body.language);
  TRY(check_guest_checkout_on(c));
  if (!c.accounts.accounts().admit_sign_up(c.request.peer)) {
    return refuse(refusal_code::too_many_attempts);
  }
  auto const begin = [&](auto done) {
    c.accounts.checkouts().begin(contact, c.request.peer, std::move(done));
  };
  return async_result<guest_session>::from(begin).then(
      [&c](guest_session const& opened) -> result<contract::GuestSession> {
        c.abuse.signed_up(opened.account);
        return contract::GuestSession{.token = opened.token,
                                      .ordering_ends_at = {opened.ordering_ends_at, seconds{0}},
                                      .expires_at = {opened.expires_at, seconds{0}}};
      });
}

// The token is checked first, so that forged ones take no place in the pool.
async_result<contract::GuestOrders> list_guest_orders(request_context const& c,
                                                      contract::GuestToken const& body) {
  auto const grant = TRY(c.accounts.checkouts().verify(body.token));
  return c.run_on(pool_name::readers, [&c, grant]() -> result<contract::GuestOrders> {
    if (!c.accounts.checkouts().started_at(grant.account) ||
        c.accounts.customers().is_disabled(grant.account)) {
      return refuse(refusal_code::guest_link_invalid);
    }
    auto orders = TRY(guest_orders(c, grant));
    return contract::GuestOrders{.expires_at = {grant.expires_at, seconds{0}},
                                 .orders = render_orders(c, std::move(orders))};
  });
}

struct lost_link {
  order_reference reference{};
  std::string email;
};

// Only an order that was paid counts: anybody can make an unpaid one for a stranger's address.
std::optional<stored_order> order_of_lost_link(identity const& accounts,
                                               order_store& orders,
                                               lost_link const& lost,
                                               instant now) {
  for (auto const guest : accounts.checkouts().with_email(lost.email, kGuestsPerAddressMax)) {
    for (auto& order : orders.orders_of(guest, "", kGuestOrdersReadMax).orders) {
      if (reference_of(order.order) == lost.reference && was_ticketed(order) &&
          now < journey_end(order) + kGuestLinkLifetime) {
        return std::move(order);
      }
    }
  }
  return std::nullopt;
}

void send_lost_link(identity const& accounts, outbound::outbox& mail, stored_order const& order) {
  auto const profile = accounts.accounts().profile_of(order.account);
  if (profile && accounts.checkouts().admit_link_email(order.account)) {
    mail.post(guest_link_email(accounts, order, {profile->email, profile->speaks}),
              [](result<void> const&) {});
  }
}

// Does not wait for the search, so that neither the response nor its timing shows whether there is
// a match. The search therefore outlives the context.
result<void> resend_guest_link(request_context const& c, contract::LostGuestLink const& body) {
  auto const reference =
      parse_order_reference(compact_number(TRY(personal_text(body.reference, "reference"))));
  if (!reference) return refuse(refusal_code::invalid_field, "reference");
  auto const email = TRY(personal_text(body.email, "email"));
  auto const lost = lost_link{.reference = *reference, .email = TRY(normal_email(email))};
  auto const search = [&accounts = c.accounts, &orders = c.orders, mail = c.mail,
                       history = order_history(c), lost, now = c.time.now()] {
    if (mail == nullptr || !history.catch_up()) return;
    if (auto const order = order_of_lost_link(accounts, orders, lost, now)) {
      send_lost_link(accounts, *mail, *order);
    }
  };
  return c.readers.run(urgency::browse, search) ? result<void>{} : refuse(refusal_code::overloaded);
}

// The engine limits the unpaid orders of one account, and each checkout has its own. So other
// checkouts with the same email address count too, but only those from the caller's network: a
// stranger must not be able to block an address, or learn that it has just ordered.
result<void> check_other_checkouts(request_context const& c,
                                   account_id account,
                                   std::string_view peer) {
  auto const profile = c.accounts.accounts().profile_of(account);
  if (!profile) return refuse(refusal_code::unauthenticated);
  auto others = c.accounts.checkouts().with_email(profile->email, kSiblingGuestsMax);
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
result<void> check_link_opens(request_context const& c,
                              guest_grant const& grant,
                              std::string_view order_text) {
  auto const order = parse_order_id(order_text);
  if (!grant.order || order == grant.order) {
    return {};
  }
  auto const opened = TRY(guest_orders(c, grant));
  return std::ranges::any_of(opened, [&](stored_order const& each) { return each.order == order; })
             ? result<void>{}
             : refuse(refusal_code::unknown_order);
}

result<void> check_guest_call(request_context const& c) {
  auto const& guests = c.accounts.checkouts();
  auto const grant = guests.verify(TRY(bearer_token(c.request)));
  auto const started = grant ? guests.started_at(grant->account) : std::nullopt;
  if (!started) return refuse(refusal_code::unauthenticated);
  if (c.operation.pattern.starts_with("/api/v1/orders/{id}")) {
    return check_link_opens(c, *grant, c.path());
  }
  auto const is_new_order = c.operation.id == op::createOrder::kId;
  if (!is_new_order && c.operation.id != op::quoteOrder::kId) return {};
  TRY(check_guest_checkout_on(c));
  if (grant->order) return refuse(refusal_code::account_required);
  if (c.time.now() >= *started + kGuestOrderingTime) return refuse(refusal_code::unauthenticated);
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

void add_guest_endpoints(endpoint_table& table) {
  table.add<op::beginGuestCheckout>(begin_guest_checkout);
  table.add<op::listGuestOrders>(list_guest_orders);
  table.add<op::resendGuestLink>(resend_guest_link);
}

void restrict_guests(endpoint_table& table) {
  for (auto& row : table.rows) {
    if (row.operation.access == contract::access_rule::guest) {
      row.handle = with_guest_scope(table, row);
    }
  }
}

}  // namespace chepiao::api::v1
