#pragma once

#include <string_view>

#include "catalog/fare/fare_names.h"

namespace chepiao {

// The code of a passenger's type: the operator's own `category`, or without one the built-in type.
inline std::string_view type_code(passenger_type type, std::string_view category) {
  return category.empty() ? passenger_name(type) : category;
}

}  // namespace chepiao
