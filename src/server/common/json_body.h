#pragma once

#include <cstddef>
#include <string>

#include <boost/json.hpp>

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "platform/text/json_fields.h"
#include "platform/text/strict_json.h"

// Strict reading of request bodies: one object, at most kJsonDepthMax deep, no key twice, no
// unknown field.

namespace chepiao::api {

constexpr std::size_t kJsonDepthMax = 8;
constexpr std::size_t kBodyBytesMax = std::size_t{64} * 1024;

// The object lies in the memory, which must live as long. Refusals: unsupported_media_type,
// malformed_json, invalid_field (the body is JSON but no object).
result<boost::json::object> parse_body(http::request const&, json_memory&);

// The same text for what means the same: keys sorted, no blanks.
std::string canonical_text(boost::json::value const&);
std::string canonical_text(boost::json::object const&);
std::string canonical_text(boost::json::array const&);

}  // namespace chepiao::api
