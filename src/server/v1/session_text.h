#pragma once

#include <string>

#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

namespace chepiao::api::v1 {

// What somebody gets who signed in, or why not.
http::response told_session(result<session> const&);

// Its members, without the braces around them.
void append_session(std::string& out, session const&);

}  // namespace chepiao::api::v1
