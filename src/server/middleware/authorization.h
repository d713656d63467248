#pragma once

#include <functional>
#include <optional>

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// Middleware that checks a route's permission. Refusals: unauthenticated, not_allowed. For a
// permission that is granted over a part of the operator, the handler checks the part. Throws
// std::logic_error for a permission that does not exist.
http::handler with_authorization(identity const&, route_access, http::handler next);

// The same check for http::route::admit, so that nobody else can make the server hold a large body.
std::function<std::optional<refusal>(http::request const&)> admit_authorized(identity const&,
                                                                             route_access);

}  // namespace chepiao::api
