#pragma once

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// Middleware that checks a route's permission. Refusals: unauthenticated, not_allowed. For a
// permission that is granted over a part of the operator, the handler checks the part. Throws
// std::logic_error for a permission that does not exist.
http::handler with_authorization(identity const&, route_access, http::handler next);

}  // namespace chepiao::api
