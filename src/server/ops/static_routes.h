#pragma once

#include <string_view>

#include "server/middleware/route.h"

namespace chepiao::api::ops {

// Liveness and the API description, which are the same on every node.
route_table static_routes();

// The response of a health check that passes.
http::response plain_text(std::string_view);

}  // namespace chepiao::api::ops
