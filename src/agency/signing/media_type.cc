#include "agency/signing/media_type.h"

#include <algorithm>

#include "platform/text/ascii.h"

namespace chepiao::signing {

media_type media_type_of(call const& from) {
  auto const header = std::ranges::find_if(
      from.headers, [](auto const& each) { return each.first == "content-type"; });
  if (header == from.headers.end()) {
    return media_type::json;
  }
  auto type = lower_case(std::string_view{header->second}.substr(0, header->second.find(';')));
  type.resize(type.find_last_not_of(" \t") + 1);
  if (type == "application/x-www-form-urlencoded") {
    return media_type::form;
  }
  return type == "application/octet-stream" ? media_type::bytes : media_type::json;
}

}  // namespace chepiao::signing
