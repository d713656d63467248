#pragma once

#include "catalog/timetable/timetable.h"
#include "planning/realtime/alert_board.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/availability.h"
#include "server/middleware/route.h"

// Routes for alerts and for the published GTFS Realtime feed.

namespace chepiao::api::v1 {

struct realtime_dependencies {
  timetable const& schedule;
  sale_limits const& limits;
  availability const& seats;
  gtfs_rt::alert_board const& alerts;
  worker_pool& readers;
  clock const& time;
};

// All alerts, or with from, to and date those that concern that search.
struct list_alerts {
  realtime_dependencies with;
  void operator()(http::request const&, reply_to) const;
};

route_table realtime_routes(realtime_dependencies const&);

}  // namespace chepiao::api::v1
