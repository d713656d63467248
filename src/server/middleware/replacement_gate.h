#pragma once

#include "platform/http_server/server.h"
#include "platform/runtime/live_value.h"
#include "server/contract/operation.h"

namespace chepiao::api {

// Middleware that makes a replaced server read-only: it refuses with `server_replaced` all changes
// but those that an administrator needs to sign in and decide which server sells.
http::handler with_replacement_gate(contract::operation const&,
                                    live_value<bool> is_replaced,
                                    http::handler);

}  // namespace chepiao::api
