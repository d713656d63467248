#pragma once

#include <string>

#include "identity/accounts/identity.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"
#include "server/v1/told_order.h"

// Staff routes for any buyer's order.

namespace chepiao::api::admin {

struct get_any_order {
  pipeline& sales;
  v1::order_teller orders;
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Who travels with an order, names and documents whole. That somebody looked stands in the logbook.
struct get_passengers {
  identity const& people;
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Gives money back without a fee; not to oneself: refusal own_order.
struct waive_fee {
  identity const& people;
  pipeline& sales;
  v1::order_teller orders;
  void operator()(http::request const&, reply_to) const;
};

// Snapshots for the audit log (audit_snapshot).
std::string order_snapshot(pipeline&, http::request const&);

route_table order_routes(identity&, pipeline&, v1::order_teller const&, v1::past_orders const&);

}  // namespace chepiao::api::admin
