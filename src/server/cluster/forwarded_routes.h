#pragma once

#include <vector>

#include "platform/http_server/server.h"

namespace chepiao::api {

// Middleware that puts the cluster's 503 responses into the envelope of agencies and terminals.
http::handler with_envelope(http::handler);

// A route to `forward` for each operation of the OpenAPI document that is not among `local`. Each
// takes a body at least as large as the leader's route does. A last one takes all other paths
// below /api/, which a leader of another release may know.
std::vector<http::route> forwarded_routes(std::vector<http::route> const& local,
                                          http::handler const& forward);

}  // namespace chepiao::api
