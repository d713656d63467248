#pragma once

#include <string>
#include <string_view>

#include "platform/http_server/server.h"

namespace chepiao::http {

// A parser of server-sent events as http::server writes them, for passing them on.
class event_parser {
 public:
  // Sends the events that `bytes` complete. False if the stream is closed or an event is too long.
  bool relay(std::string_view bytes, event_stream& to);

 private:
  std::string unfinished_;
};

}  // namespace chepiao::http
