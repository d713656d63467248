#pragma once

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "sales/command/sale_limits.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/middleware/doorkeeper.h"
#include "server/middleware/route.h"
#include "server/v1/told_order.h"

// Routes for refunds and changes, and for their quotes.

namespace chepiao::api::v1 {

struct refund_tickets_endpoint {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct quote_refund {
  sale_limits const& limits;
  identity const& people;
  pipeline& sales;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct quote_change {
  timetable const& schedule;
  sale_limits const& limits;
  identity const& people;
  pipeline& sales;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct change_tickets_endpoint {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct after_sale_dependencies {
  timetable const& schedule;
  sale_limits const& limits;
  identity& accounts;
  pipeline& sales;
  doorkeeper admission;
  order_teller renderer;
  past_orders history;
  clock& time;
  rng& random;
};
route_table after_sale_routes(after_sale_dependencies const&);

}  // namespace chepiao::api::v1
