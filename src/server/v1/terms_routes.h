#pragma once

#include "catalog/bundle/catalog_bundle.h"
#include "platform/base/clock.h"
#include "server/middleware/route.h"

// Route for the refund and change terms of a ticket that is sold now.

namespace chepiao::api::v1 {

route_table terms_routes(catalog_bundle const&, clock const&);

}  // namespace chepiao::api::v1
