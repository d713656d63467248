#pragma once

#include <vector>

#include "platform/http_server/server.h"

namespace chepiao::api {

struct agency_cloud;
struct context;

// The addresses of the agencies: those that are signed, which nobody has to sign in for, and those
// for people.
std::vector<http::route> signed_agency_routes(agency_cloud&);
std::vector<http::route> agency_routes(agency_cloud&);
// The route that erases an account: the agencies' rooms forget it, too.
http::route with_agency_farewell(http::route, agency_cloud&);

}  // namespace chepiao::api
