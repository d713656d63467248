#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "identity/accounts/identity.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/runtime/job_board.h"
#include "platform/runtime/service_failures.h"
#include "platform/runtime/worker_pool.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/projector.h"
#include "server/middleware/load_shedder.h"
#include "server/middleware/request_metrics.h"
#include "server/middleware/route.h"
#include "server/telemetry/metric_list.h"

// What operators and developers ask, outside /api/v1.

namespace chepiao {
class reporting_store;
}

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::ops {

using outcome = result<http::response>;

struct get_metrics {
  pipeline const& sales;
  projector const& projected;
  identity const& people;
  request_metrics const& seen;
  worker_pool const& readers;
  clock const& time;
  load_shedder const& entrance;
  waiting_hall const& hall;
  std::function<http::server_figures()> const& server_figures;
  outbound::outbox const* letters;
  agency_cloud const* agencies;
  service_failures const& failures;
  live_catalog const& catalog;
  reporting_store const& reporting;
  job_board const& jobs;
  telemetry::metric_source more = {};  // of modules that this library does not know
  outcome operator()(http::request const&) const;
};

// Health, readiness, metrics and the API description. They are never shed.
route_table ops_routes(get_metrics const&);

// The OpenAPI document as a page to read, and its style sheet.
std::string openapi_page(std::string_view openapi);
std::string_view openapi_style();

}  // namespace chepiao::api::ops
