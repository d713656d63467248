#pragma once

#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "platform/http_client/caller.h"

namespace chepiao::demo {

// A signed-in client of the server's own API. Calls block, and throw std::runtime_error unless
// they succeed.
class api_session {
 public:
  api_session(outbound::caller&,
              std::string server,
              std::string_view username,
              std::string_view password);

  // `path` is below /api/v1.
  boost::json::object get(std::string_view path) { return send("GET", path, {}, {}); }
  boost::json::object put(std::string_view path, boost::json::object const& body);
  boost::json::object post(std::string_view path,
                           boost::json::object const& body = {},
                           std::string_view idempotency_key = {});
  void sign_out();

 private:
  boost::json::object send(std::string_view method,
                           std::string_view path,
                           std::string body,
                           std::string_view idempotency_key);

  outbound::caller& caller_;
  std::string server_;
  std::string token_;
};

}  // namespace chepiao::demo
