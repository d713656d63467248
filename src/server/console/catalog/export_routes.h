#pragma once

#include <string>

#include "planning/catalog_versions/catalog_service.h"
#include "platform/base/clock.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/middleware/route.h"

namespace chepiao::api::admin {

// Routes that export the catalog: any version in the native format for staff, and the version in
// force as a public GTFS feed. `site` is the shop's address, or empty.
route_table export_routes(catalog_service&, live_catalog const&, std::string site, clock const&);

}  // namespace chepiao::api::admin
