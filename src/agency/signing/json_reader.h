#pragma once

#include <cstddef>
#include <string_view>

#include "agency/signing/parameters.h"

namespace chepiao::signing {

// As read_json(), with another limit than kDepthMax.
result<parameters> read_json_of_depth(std::string_view object, std::size_t depth_max);

}  // namespace chepiao::signing
