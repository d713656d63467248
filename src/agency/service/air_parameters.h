#pragma once

#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "agency/dispatch/task.h"
#include "agency/service/task_parameters.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// The parameters of an operation for an air office (docs/agencies/flights.md). `extra` is the text
// of that member, as member_text() gives it. The normal form has "kind":"air" and reads back as
// itself. Refusal: invalid_field, below `prefix`.
result<task_parameters> read_air_parameters(agency::task_type,
                                            boost::json::object const& given,
                                            std::string_view extra,
                                            std::string const& prefix);

}  // namespace chepiao::api::cloud
