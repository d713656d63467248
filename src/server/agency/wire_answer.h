#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "platform/base/instant.h"
#include "platform/base/refusal.h"
#include "platform/http_server/server.h"

// How requests that are signed are answered: {code, msg, requestId, data, serverTime}.

namespace chepiao::api::cloud {

struct wire_no {
  int code = 0;  // its first three digits are the HTTP status
  std::string msg;
};
// The same number and text for what callers are to treat alike.
wire_no wire_no_of(refusal const&);

struct wire_answer {
  int code = 0;
  std::string msg = "ok";
  std::string request_id = {};
  boost::json::value data = nullptr;
  boost::json::object beside = {};  // more members, beside `data`
  std::string data_text = {};       // JSON that is sent as it is, in place of `data`
};
http::response written(wire_answer const&, instant now, bool is_always_200 = false);

}  // namespace chepiao::api::cloud
