#pragma once

#include <boost/json/array.hpp>

#include "agency/service/air_fields.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// The `passengers` of an air task in their normal form. Documents are not checked: each reservation
// system has its own rules. Refusal: invalid_field.
result<boost::json::array> read_air_passengers(air_fields const& parameters);

}  // namespace chepiao::api::cloud
