#pragma once

#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "retail/trips/trip_feed.h"
#include "retail/trips/trip_list.h"
#include "server/common/order_text.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"

// Routes for an account's upcoming and past trips, and for the stream of their changes.

namespace chepiao::api::v1 {

struct trip_dependencies {
  identity const& accounts;
  trips::trip_list& list;
  trips::trip_feed& feed;
  past_orders history;
  clock const& time;
};

route_table trip_routes(trip_dependencies const&, order_text const& renderer);

}  // namespace chepiao::api::v1
