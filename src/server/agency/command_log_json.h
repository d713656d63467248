#pragma once

#include <vector>

#include <boost/json/object.hpp>

#include "agency/tasks/command_log.h"
#include "platform/base/result.h"

// JSON form of a task's command log.

namespace chepiao::api::cloud {

// The optional `log` of a report: a list of {command, screen, at} or of texts, or one text. A log
// that is too long is cut, because a refused report would leave its task unfinished. Refusal:
// invalid_field.
result<std::vector<bureau::log_entry>> read_reported_log(boost::json::object const& report);

}  // namespace chepiao::api::cloud
