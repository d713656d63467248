#pragma once

#include "platform/http_server/server.h"

// Callers with a guest token (identity/accounts/guest_checkouts.h).

namespace chepiao::api {

// A guest is the only authenticated person without a session.
inline bool is_guest_caller(http::principal const& caller) {
  return caller.is == http::principal::state::authenticated && !caller.is_api_client &&
         caller.session == 0;
}

}  // namespace chepiao::api
