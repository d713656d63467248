#pragma once

#include "server/middleware/route.h"

namespace chepiao {
class clock;
class draft_service;
}  // namespace chepiao

namespace chepiao::api::admin {

// The price tester and the fare matrix of a draft, or of the catalog in force.
route_table pricing_routes(draft_service&, clock const&);

}  // namespace chepiao::api::admin
