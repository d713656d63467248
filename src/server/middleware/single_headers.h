#pragma once

#include "platform/http_server/server.h"

namespace chepiao::api {

// Middleware that refuses a request with two different values of a header that can have only one
// (conflicting_headers). A proxy in front may have acted on the other value. Repeating the same
// value is allowed.
http::handler with_single_headers(http::handler next);

}  // namespace chepiao::api
