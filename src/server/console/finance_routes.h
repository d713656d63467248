#pragma once

#include <cstdint>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/runtime/worker_pool.h"
#include "retail/payment/payment_counter.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"

// Staff routes for balances, payouts and the daily accounts.

namespace chepiao::api::admin {

// Money that is due back to buyers, and what stands in its way; and the latest reversals.
struct list_payouts {
  timetable const& schedule;
  pipeline& sales;
  payment_counter const& counter;
  v1::past_orders history;
  void operator()(http::request const&, reply_to) const;
};

// What stood in its way is gone: tries again soon.
struct retry_payout {
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// The buyer got it in another way. Asked again nothing happens. Refusals: own_order,
// refund_under_way, refund_outcome_unknown.
struct settle_by_hand {
  identity const& people;
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What an account has paid in and not spent.
struct get_any_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// Staff takes money in for an account, or pays it out; not its own. Refusal quote_outdated when the
// balance is no more what staff saw.
struct set_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  worker_pool& one_by_one;  // of one thread: nothing changes between looking and changing
  void operator()(http::request const&, reply_to) const;
};

// The books as they stood at the end of each day, latest first.
struct get_closed_days {
  enum class form : std::uint8_t { json, csv };
  form told{};
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

struct finance_dependencies {
  timetable const& schedule;
  identity& accounts;
  pipeline& sales;
  payment_counter const& payments;
  v1::past_orders history;
  worker_pool& readers;
  worker_pool& signers;
};
route_table finance_routes(finance_dependencies const&);

}  // namespace chepiao::api::admin
