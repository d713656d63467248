#pragma once

#include "server/console/reports/report_routes.h"

namespace chepiao::api::admin {

// The rows of /api/v1/admin/report-schedules.
route_table report_schedule_routes(report_dependencies const&);

// A handler that runs `make(deps, request)` on the pool of reports.
template <typename Make>
http::handler on_report_pool(report_dependencies const& deps, Make make) {
  return [deps, make](http::request request, reply_to reply) {
    respond_from(
        deps.pool, urgency::order_read, std::move(reply),
        [deps, make, request = std::move(request)] { return answer_of(make(deps, request)); });
  };
}

}  // namespace chepiao::api::admin
