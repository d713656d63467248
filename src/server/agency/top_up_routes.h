#pragma once

#include "retail/payment/payment_counter.h"
#include "server/middleware/route.h"

namespace chepiao::api {

struct agency_cloud;

// Routes for topping up one's own task balance online. Both arguments outlive them.
route_table top_up_routes(agency_cloud&, payment_counter const&);

}  // namespace chepiao::api
