#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "agency/dispatch/task.h"
#include "agency/service/task_parameters.h"
#include "platform/base/result.h"

namespace chepiao::api::cloud {

// The parameters of an operation for a rail office (docs/agencies/api-and-signing.md). Refusal:
// invalid_field, below `prefix`; also for unknown parameters.
result<task_parameters> read_rail_parameters(agency::task_type,
                                             boost::json::object const& given,
                                             std::string const& prefix);

}  // namespace chepiao::api::cloud
