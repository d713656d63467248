#pragma once

#include "identity/accounts/identity.h"
#include "planning/catalog_versions/catalog_service.h"
#include "platform/base/clock.h"
#include "server/middleware/route.h"

namespace chepiao::api::admin {

// Staff routes that add an extra departure or shift one. Each makes a catalog version.
route_table single_departure_routes(catalog_service&, identity const& accounts, clock const&);

}  // namespace chepiao::api::admin
