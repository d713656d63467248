#include "server/v1/account_erasure.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "contract/personal_data.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/reach.h"
#include "identity/accounts/sms_codes.h"
#include "notify/outbox/outbox.h"
#include "platform/base/failure.h"
#include "platform/db/sql.h"
#include "platform/text/ascii.h"
#include "retail/trips/trip_list.h"
#include "retail/watch/watchman.h"
#include "sales/command/counter_refusals.h"
#include "sales/command/expected_times.h"
#include "sales/read_model/counter_dues.h"
#include "server/common/caller.h"
#include "server/common/leg_facts_text.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/holdings.h"
#include "server/v1/personal_data.h"

namespace chepiao::api::v1 {
namespace {

// Until its last train has arrived, or as long as money may come back or be owed.
bool blocks_erasure(timetable const& schedule, order_view const& order, instant now) {
  if (order.status == order_status::init || order.status == order_status::reserved ||
      order.status == order_status::paid) {
    return true;
  }
  // A gift card does not block, because its code needs no account.
  if (order.card && order.status == order_status::ticketed) {
    return trips::is_usable_pass(*order.card, now);
  }
  auto still_runs = [&](ticket_route const& route) {
    auto const& leg = route.current();
    return is_known(leg) ? expected_arrival(route) > now : leg.departure.day >= schedule.today(now);
  };
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (order.status == order_status::ticketed && !order.refunded.has(i) &&
        still_runs(order.routes.at(i))) {
      return true;
    }
  }
  return false;
}

// Guests share their address with each other and with a registered account, whose emails must stay.
bool is_shared_address(identity const& accounts, account_id account, std::string const& address) {
  constexpr auto kMatchesMax = std::size_t{4};
  return std::ranges::any_of(
      accounts.search().find(address, kMatchesMax).found, [&](customer_match const& each) {
        return (each.field == matched_field::email || each.field == matched_field::phone) &&
               each.account != account;
      });
}

// Runs once the account is gone, because one that may not be erased keeps its emails. Neither this
// step nor the next fails the request: the erasure was recorded, and is completed later.
async_result<void> erase_watch_jobs_and_emails(request_context const& c,
                                               account_id account,
                                               std::string const& address) {
  try {
    c.watch.forget(account);
  } catch (sql::error const& e) {
    report_failure("erasing watch jobs", e);
  }
  if (c.outbox == nullptr || address.empty()) return result<void>{};
  return async_result<void>::from([&](auto const& done) {
    c.outbox->forget(address, [done](result<void> const&) { done({}); });
  });
}

async_result<void> erase_agency_data(request_context const& c, account_id account) {
  if (c.agencies == nullptr) return result<void>{};
  auto const work = [&c, account] {
    c.erasure.erase_agency_data(account);
    return result<void>{};
  };
  return async_result<void>::from([&](auto const& done) {
    c.run_on(pool_name::agency, work, urgency::money)
        .state()
        ->when_settled([done](async_state::outcome const&) { done({}); });
  });
}

// Blocks until the erasure is recorded.
async_result<void> erase_from_all_stores(request_context const& c, account_id account) {
  auto const stored = c.accounts.accounts().profile_of(account);
  auto address = reach_of(c.accounts, c.outbox, account).address;
  if (address.empty() && stored) address = stored->address();  // they may wait for a mail server
  if (!address.empty() && is_shared_address(c.accounts, account, address)) address.clear();
  c.erasure.begin(account, address);
  return async_result<void>::from(
             [&](auto done) { c.accounts.personal().erase(account, std::move(done)); })
      .then([&c, account, address] { return erase_watch_jobs_and_emails(c, account, address); })
      .then([&c, account] { return erase_agency_data(c, account); });
}

// Whoever has the token may not own the account, so the password is checked again.
async_result<void> erase_own_account(request_context const& c, contract::Farewell const& body) {
  if (c.accounts.username_of(c.caller) != lower_case(body.username)) {
    return refuse(refusal_code::invalid_field, "username");
  }
  TRY(check_no_open_orders(c, c.caller));
  if (!body.forfeit.value_or(false)) TRY(check_nothing_to_lose(c, c.caller));
  if (is_sms_code(body.password)) {
    auto const check = [&](auto done) {
      c.accounts.accounts().check_password(c.caller, body.password, visitor_of(c.request),
                                           std::move(done));
    };
    return async_result<void>::from(check).then([&c] { return erase_account(c, c.caller); });
  }
  auto const start = [&](auto done) {
    c.accounts.sign_in(body.username, body.password, c.request.peer, std::move(done));
  };
  return async_result<session>::from(start).then(
      [&c](session const&) { return erase_account(c, c.caller); });
}

}  // namespace

result<void> check_no_open_orders(request_context const& c, account_id account) {
  TRY(order_history(c).catch_up());
  auto open = false;
  visit_account_orders(c, account, [&](order_view const& order) {
    open = open || blocks_erasure(c.schedule, order, c.time.now());
  });
  if (open) return refuse(refusal_code::journeys_ahead);
  if (c.agencies != nullptr) TRY(c.erasure.check_no_open_sales(account));
  // A provider's refund arrives without the account, but staff must know whom to pay.
  auto const dues =
      TRY(counter_dues(c.sales, [&](payout_view const& each) { return each.account == account; }));
  return dues.empty() ? result<void>{} : refuse(refusal_code::refund_not_collected);
}

async_result<void> erase_account(request_context const& c, account_id account) {
  // Identity refuses this too, but only after the first hook has erased its part.
  auto const roles = c.accounts.access().book();
  if (std::ranges::count(roles->grants(), account, &grant::holder) > 0) {
    return refuse(refusal_code::not_allowed, "role");
  }
  return c.run_on(
      pool_name::readers, [&c, account] { return erase_from_all_stores(c, account); },
      urgency::money);
}

void add_erasure_endpoints(endpoint_table& table) {
  table.add<op::eraseAccount>(erase_own_account);
}

}  // namespace chepiao::api::v1
