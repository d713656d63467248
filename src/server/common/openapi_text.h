#pragma once

#include <string_view>

namespace chepiao::api::ops {

// The OpenAPI document, openapi/chepiao.json, as it was when the program was built.
std::string_view openapi_text();

}  // namespace chepiao::api::ops
