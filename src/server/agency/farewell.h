#pragma once

#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}  // namespace chepiao::api

namespace chepiao::api::cloud {

// The route that erases an account, which is forgotten here, too, before the answer is given.
http::route with_farewell(http::route, agency_cloud&);

}  // namespace chepiao::api::cloud
