#pragma once

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "sales/command/sale_limits.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/common/wire_names.h"
#include "server/middleware/doorkeeper.h"
#include "server/middleware/route.h"
#include "server/v1/told_order.h"

// Routes for placing, reading and cancelling orders.

namespace chepiao::api::v1 {

class promo_guesses;

using outcome = result<http::response>;

struct create_order {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  promo_guesses& guesses;
  void operator()(http::request, reply_to) const;
};

// What an order would cost; nothing is held.
struct quote_order {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  wire_names const& names;
  promo_guesses& guesses;
  void operator()(http::request, reply_to) const;
};

struct join_waitlist_endpoint {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  pipeline& sales;
  clock& time;
  rng& chance;
  doorkeeper doors;
  order_teller orders;
  void operator()(http::request, reply_to) const;
};

struct cancel_order_endpoint {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct list_orders {
  identity const& people;
  past_orders past;
  order_text text;
  void operator()(http::request, reply_to) const;
};

struct list_notices {
  identity const& people;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

// What the account paid and got back in a month.
struct get_statement {
  timetable const& schedule;
  clock const& time;
  identity const& people;
  past_orders past;
  void operator()(http::request const&, reply_to) const;
};

struct get_order {
  identity const& people;
  pipeline& sales;
  order_teller orders;
  past_orders past;
  void operator()(http::request, reply_to) const;
};

struct order_dependencies {
  timetable const& schedule;
  sale_limits const& limits;
  wire_names const& names;
  identity& accounts;
  pipeline& sales;
  doorkeeper admission;
  order_teller renderer;
  past_orders history;
  clock& time;
  rng& random;
  promo_guesses& guesses;
};
route_table order_routes(order_dependencies const&);

}  // namespace chepiao::api::v1
