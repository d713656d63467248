#pragma once

#include "identity/accounts/identity.h"
#include "planning/catalog_versions/catalog_service.h"
#include "platform/base/clock.h"
#include "server/middleware/route.h"

// Staff routes that list, compare and roll back catalog versions.

namespace chepiao::api::admin {

route_table version_routes(catalog_service&, identity const& accounts, clock const&);

}  // namespace chepiao::api::admin
