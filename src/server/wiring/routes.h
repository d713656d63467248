#pragma once

#include <vector>

#include "platform/http_server/server.h"
#include "server/compat12306/routes.h"

// Connects the endpoints to a running server. The routes refer to its modules.

namespace chepiao::app {

class server;

// Every operation of the contract, behind the middleware chain. Once for each server: it registers
// their metrics.
std::vector<http::route> api_routes(server&);
// The 12306 interface, which calls `api`.
std::vector<http::route> compat_routes(server&,
                                       std::vector<http::route> const& api,
                                       api::wire12306::settings);

}  // namespace chepiao::app
