#pragma once

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/runtime/worker_pool.h"
#include "retail/payment/payment_counter.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"
#include "server/v1/told_order.h"

// Routes for paying, for payment providers' notifications and for balances.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

// With money that is there the order is paid then; else a payment begins with a provider.
struct pay_order_endpoint {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  payment_counter const& counter;
  worker_pool& signers;
  void operator()(http::request, reply_to) const;
};

// What became of a payment.
struct get_payment {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What a provider says of a payment, signed by it.
struct take_notice {
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What the account has paid in and not spent.
struct get_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  void operator()(http::request const&, reply_to) const;
};

struct payment_dependencies {
  timetable const& schedule;
  identity& accounts;
  pipeline& sales;
  payment_counter const& payments;
  order_teller renderer;
  past_orders history;
  worker_pool& signers;
};
route_table payment_routes(payment_dependencies const&);

}  // namespace chepiao::api::v1
