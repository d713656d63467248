#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/permission.h"
#include "server/endpoint/context.h"
#include "server/middleware/view_audit.h"

// The access checks and audit entries that a handler makes itself.

namespace chepiao::api::console {

inline bool caller_may(request_context const& c, std::string_view operation) {
  return c.accounts.access().may(c.caller, permission_of(operation));
}

// For a page that polls, and so is not logged each time.
inline void record_view(request_context const& c, view_audit& views, std::string shown = {}) {
  views.record({.at = c.time.now(),
                .who = c.caller,
                .peer = c.request.peer,
                .what = "GET " + c.request.path,
                .asked = {},
                .status = 200,
                .outcome = std::move(shown)},
               c.catalog.version);
}

}  // namespace chepiao::api::console
