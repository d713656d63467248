#pragma once

#include "server/middleware/route.h"

namespace chepiao::api {

struct agency_cloud;

// The routes that send a test callback for an API key. They are not blocking handlers like their
// neighbours, because the answer may take 15 seconds and no thread should wait for it.
route_table test_callback_routes(agency_cloud&);

}  // namespace chepiao::api
