#pragma once

#include <functional>
#include <optional>

#include "platform/base/refusal.h"
#include "platform/http_server/server.h"
#include "server/contract/operation.h"

namespace chepiao::api {

// Middleware for a server that may be read-only. While `why` gives a code, it refuses with it all
// changes but those that an administrator needs to sign in and put that right.
http::handler with_read_only_gate(contract::operation const&,
                                  std::function<std::optional<refusal_id>()> why,
                                  std::function<http::response(refusal_id)> refusal_of,
                                  http::handler);

}  // namespace chepiao::api
