#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "server/endpoint/endpoint_table.h"
#include "server/middleware/load_shedder.h"
#include "server/middleware/request_metrics.h"
#include "server/telemetry/metric_list.h"

// The endpoints for operators and developers, outside /api/v1. They are never shed.

namespace chepiao::api::ops {

// What /metrics shows beyond the services in a request's context.
struct metric_sources {
  request_metrics const& requests;
  load_shedder const& shedder;
  std::function<http::server_figures()> const& listener;
  telemetry::metric_source more;  // of modules that this library does not know
};

// Liveness and the API description, which are the same on every node.
void add_static_endpoints(endpoint_table&);
// The leader's readiness and metrics.
void add_leader_endpoints(endpoint_table&, metric_sources const&);

http::response leader_metrics(request_context const&, metric_sources const&);
// The response of a health check that passes.
http::response plain_text(std::string_view);

// The OpenAPI document as a page to read, and its style sheet.
std::string openapi_page(std::string_view openapi);
std::string_view openapi_style();

}  // namespace chepiao::api::ops
