#pragma once

#include <functional>
#include <string>

#include "server/middleware/route.h"

namespace chepiao::api::admin {

// The staff route that shows the cluster. `status` gives its JSON without blocking. It is read at
// each request, and is empty in embedded mode.
route_table cluster_routes(std::function<std::string()> const& status);

}  // namespace chepiao::api::admin
