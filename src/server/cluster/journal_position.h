#pragma once

#include <cstdint>
#include <functional>

#include "platform/base/result.h"
#include "platform/http_server/server.h"

// The journal position in HTTP messages, for read-your-writes. A response states it in the header
// Journal-Position. A client asks for at least that position with the same header; a browser does
// so with a short-lived cookie.

namespace chepiao::api {

struct wanted_position {
  std::uint64_t seq = 0;
  bool is_required = false;  // a cookie is only a preference
};

// Refusal: invalid_field, for a header that is no number.
result<wanted_position> wanted_position_of(http::request const&);

// A responder that adds to the response. Event streams and WebSockets pass unchanged.
std::unique_ptr<http::responder> amending(std::unique_ptr<http::responder>,
                                          std::function<void(http::response&)>);

void state_position(http::response&, std::uint64_t seq);

// The leader's middleware. `durable_seq` is called when a response leaves, on any thread.
http::route with_position(http::route, std::function<std::uint64_t()> durable_seq);

}  // namespace chepiao::api
