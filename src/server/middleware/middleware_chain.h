#pragma once

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "server/middleware/abuse_filter.h"
#include "server/middleware/audit_recorder.h"
#include "server/middleware/load_shedder.h"
#include "server/middleware/request_metrics.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// Builds HTTP routes from table rows. A request passes these stages, each only if the row asks for
// it, and the first refusal wins:
//
//   metrics -> load shedding -> authentication -> abuse filter -> authorization -> audit -> handler
//
// The stages outlive the routes.
struct middleware_chain {
  identity const& accounts;
  request_metrics& metrics;
  load_shedder& shedder;
  abuse_filter& abuse;
  audit_recorder audit;
  denial_limit& denials;

  // Before the HTTP server starts.
  http::route build(route_row) const;
  // At any time, for routes whose requests are measured elsewhere.
  http::route build_without_metrics(route_row) const;
};

}  // namespace chepiao::api
