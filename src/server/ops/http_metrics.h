#pragma once

#include "platform/http_server/server.h"
#include "server/middleware/request_metrics.h"
#include "server/telemetry/metric_list.h"

// The chepiao_http_* metrics, which every role of a node reports.

namespace chepiao::api::ops {

void add_listener_metrics(telemetry::metric_list&, http::server_figures const&);
void add_route_metrics(telemetry::metric_list&, request_metrics const&);

// The response of /metrics.
http::response metrics_response(telemetry::metric_list const&);

}  // namespace chepiao::api::ops
