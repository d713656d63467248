#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <boost/json/object.hpp>

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "server/common/answers.h"
#include "server/contract/writer.h"

// What a handler returns when a plain result<Body> says too little.

namespace chepiao::api {

using header_fields = std::vector<std::pair<std::string, std::string>>;

// A refusal with further members or headers for its problem response.
struct api_error {
  api_error(refusal refused, boost::json::object members = {}, header_fields fields = {});
  // From a domain's own detailed refusal, such as draft_error.
  template <typename Error>
    requires requires(Error const& error) { error.json(); }
  api_error(Error const& error) : api_error{error.why, error.json()} {}

  http::response response() const;

  refusal why;
  boost::json::object details;  // these and the headers replace those of the same name
  header_fields headers;
};

template <typename Value>
using api_result = std::expected<Value, api_error>;

// A response body with further headers, or with another status than the operation's first.
template <typename Body>
struct with_headers {
  Body body;
  header_fields headers = {};  // these replace those of the same name
  int status = 0;
};

void replace_headers(http::response&, header_fields const&);

// A download. `content_type` must outlive the response.
http::response file_response(std::string bytes,
                             std::string_view content_type,
                             std::string const& name);

// For an operation that also answers with other media types, and so returns an http::response.
template <typename Body>
http::response json_response(Body const& body, int status = 200) {
  return private_json(status, contract::to_json(body));
}

}  // namespace chepiao::api
