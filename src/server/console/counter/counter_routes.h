#pragma once

#include "server/common/past_orders.h"
#include "server/common/ticket_papers.h"
#include "server/middleware/doorkeeper.h"
#include "server/middleware/route.h"

// Staff routes for counter sales, refunds and changes of any order, printing and cash shifts.

namespace chepiao {
struct counter_services;
}

namespace chepiao::api::counter {

struct dependencies {
  timetable const& schedule;
  sale_limits const& limits;
  identity& accounts;
  pipeline& sales;
  counter_services& services;
  doorkeeper admission;
  order_text renderer;
  ticket_papers documents;
  v1::past_orders history;
  worker_pool& printers;
  clock& time;
  rng& random;
};

route_table counter_routes(dependencies);

}  // namespace chepiao::api::counter
