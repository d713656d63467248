#pragma once

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "server/common/refusals.h"

// `If-None-Match: *`, by which a PUT adds something and never replaces its namesake.

namespace chepiao::api {

inline bool is_create_only(http::request const& request) {
  return request.header("if-none-match") == "*";
}

// Refusal: already_exists, at the field that holds the name.
inline result<void> check_create_only(http::request const& request,
                                      bool exists,
                                      char const* field) {
  if (exists && is_create_only(request)) return refuse(refusal_code::already_exists, field);
  return {};
}

}  // namespace chepiao::api
