#pragma once

#include <vector>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "agency/tasks/command_log.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

// JSON form of a task's command log.

namespace chepiao::api::cloud {

// The optional `log` of a report: a list of {command, screen, at} or of texts, or one text. A log
// that is too long is cut, because a refused report would leave its task unfinished. Refusal:
// invalid_field.
result<std::vector<bureau::log_entry>> read_reported_log(boost::json::object const& report);

boost::json::array command_log_json(agency_cloud const&, std::vector<bureau::attempt_log> const&);

}  // namespace chepiao::api::cloud
