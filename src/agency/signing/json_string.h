#pragma once

#include <string>
#include <string_view>

#include <boost/json/serialize.hpp>

namespace chepiao::signing {

// A JSON string in its shortest form. Signatures cover these bytes, so a test pins every escape.
inline std::string json_string(std::string_view text) {
  return boost::json::serialize(boost::json::string_view{text});
}

}  // namespace chepiao::signing
