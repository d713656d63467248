#pragma once

#include "platform/base/ids.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
struct context;
}  // namespace chepiao::api

namespace chepiao::api::cloud {

// The account is erased: so is what the agencies' rooms know of it. Blocks. What cannot be done now
// is done by the next tidy().
void forget(agency_cloud&, account_id);

// The route that erases an account, which is forgotten here, too, before the answer is given.
http::route with_farewell(http::route, agency_cloud&);

}  // namespace chepiao::api::cloud
