#pragma once

#include "platform/http_server/server.h"
#include "server/middleware/route.h"

// The agencies' routes. None has a priority: they neither sell seats nor wait for the command
// queue.

namespace chepiao::api {

struct agency_cloud;

// For programs and terminals. They take no bearer token; their handlers check a signature.
route_table signed_agency_routes(agency_cloud&);
// For signed-in users and staff.
route_table agency_routes(agency_cloud&);

}  // namespace chepiao::api
