#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "platform/base/result.h"

// Promo codes as people type them.

namespace chepiao::api::v1 {

// The code as it is stored, whatever its case, spaces and full-width characters.
std::string normalized_promo_code(std::string_view typed);

// The field "promo_code", normalized; nothing if it is absent or blank. Refusal: invalid_field.
result<std::optional<std::string>> read_promo_code(boost::json::object const& body);

}  // namespace chepiao::api::v1
