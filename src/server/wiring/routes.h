#pragma once

#include <vector>

#include "platform/http_server/server.h"
#include "server/compat12306/routes.h"
#include "server/middleware/route.h"

// Connects the features' route rows to a running server. Rows and routes refer to its modules.

namespace chepiao::app {

class server;

// Every operation in openapi/chepiao.json. The handlers are those of the current catalog version,
// and must not be called after it is replaced.
api::route_table api_route_table(server&);
// The same rows behind the middleware chain, following the catalog from version to version. Once
// for each server: it registers their metrics.
std::vector<http::route> api_routes(server&);
// The 12306 interface, which calls `api`.
std::vector<http::route> compat_routes(server&,
                                       std::vector<http::route> const& api,
                                       api::wire12306::settings);

}  // namespace chepiao::app
