#pragma once

#include <memory>

#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/clock.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "retail/watch/watchman.h"
#include "sales/command/sale_limits.h"
#include "server/common/past_orders.h"
#include "server/middleware/route.h"

// Watch jobs: a journey said once, and bought as soon as there are seats.

namespace chepiao::api::v1 {

struct add_watch_job {
  timetable const& schedule;
  sale_limits const& limits;
  identity& people;
  watchman& watch;
  worker_pool& readers;
  planner const& plan;
  worker_pool& planners;  // for jobs that take trips with a change
  clock const& time;
  void operator()(http::request, std::unique_ptr<http::responder>) const;
};

struct list_watch_jobs {
  timetable const& schedule;
  identity const& people;
  watchman& watch;
  past_orders history;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

struct stop_watch_job {
  identity const& people;
  watchman& watch;
  worker_pool& readers;
  void operator()(http::request const&, std::unique_ptr<http::responder>) const;
};

struct watch_dependencies {
  timetable const& schedule;
  sale_limits const& limits;
  planner const& plan;
  identity& accounts;
  watchman& watch;
  worker_pool& readers;
  worker_pool& planners;
  past_orders history;
  clock& time;
};
route_table watch_routes(watch_dependencies const&);

}  // namespace chepiao::api::v1
