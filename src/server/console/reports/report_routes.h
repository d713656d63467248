#pragma once

#include "server/middleware/route.h"

namespace chepiao {
class clock;
class identity;
class live_catalog;
namespace reports {
struct report_service;
}
}  // namespace chepiao

namespace chepiao::api::admin {

struct report_dependencies {
  reports::report_service& service;
  live_catalog const& catalog;
  identity const& accounts;
  clock const& time;
  worker_pool& pool;
};

// The reports below /api/v1/admin/reports, and their mail schedules.
route_table report_routes(report_dependencies const&);

}  // namespace chepiao::api::admin
