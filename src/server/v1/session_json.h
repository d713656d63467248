#pragma once

#include "contract/schemas/Session.h"
#include "identity/accounts/identity.h"

namespace chepiao::api::v1 {

inline contract::Session session_json(session const& opened) {
  return {.token = opened.token,
          .expires_at = {opened.expires_at, seconds{0}},
          .refresh_token = contract::unless_empty(opened.refresh_token)};
}

}  // namespace chepiao::api::v1
