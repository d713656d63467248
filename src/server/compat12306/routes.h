#pragma once

#include <vector>

#include "platform/http_server/server.h"
#include "server/compat12306/dependencies.h"
#include "server/compat12306/desk.h"
#include "server/middleware/middleware_chain.h"

namespace chepiao::api::wire12306 {

// The addresses that existing 12306 clients call, for a server of their own. `api` are those of
// /api/v1: this wire asks them and books nothing itself.
std::vector<http::route> routes(dependencies const&,
                                middleware_chain const&,
                                std::vector<http::route> const& api,
                                settings);

// What a browser gets at any other address: the way to the web application.
http::handler elsewhere(settings);

}  // namespace chepiao::api::wire12306
