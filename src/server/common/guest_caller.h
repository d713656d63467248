#pragma once

#include <string_view>

#include "platform/http_server/server.h"

// Callers with a guest token (identity/accounts/guest_checkouts.h), and what they may call.

namespace chepiao::api {

// A guest is the only authenticated person without a session.
inline bool is_guest_caller(http::principal const& caller) {
  return caller.is == http::principal::state::authenticated && !caller.is_api_client &&
         caller.session == 0;
}

// Whether the operation prices or places a new order.
bool is_ordering_operation(std::string_view permission);

// Whether a guest may call the operation at all. server/v1/guest_scope.h narrows this to the orders
// that the token opens.
bool is_guest_operation(std::string_view permission);

}  // namespace chepiao::api
