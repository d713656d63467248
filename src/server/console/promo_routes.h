#pragma once

#include "catalog/timetable/timetable.h"
#include "platform/base/clock.h"
#include "platform/runtime/worker_pool.h"
#include "sales/pipeline/pipeline.h"
#include "server/middleware/route.h"

namespace chepiao::api::admin {

struct promo_dependencies {
  timetable const& schedule;
  pipeline& sales;
  worker_pool& pool;  // its threads wait for the engine
  clock const& time;
};

// Staff routes that list, create, edit and switch promo codes.
route_table promo_routes(promo_dependencies const&);

}  // namespace chepiao::api::admin
