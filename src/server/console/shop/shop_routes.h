#pragma once

#include "server/middleware/route.h"

namespace chepiao {
class clock;
class live_catalog;
class shop_store;
}  // namespace chepiao

namespace chepiao::api {

// What anybody reads of the shop's content, from memory: also its style sheet and web app manifest.
route_table shop_routes(shop_store const&, live_catalog const&);

// The operator's changes to it. They run on `pool`.
route_table shop_admin_routes(shop_store&, clock const&, worker_pool& pool);

}  // namespace chepiao::api
