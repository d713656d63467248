#pragma once

#include <boost/json/object.hpp>

#include "server/agency/native.h"

namespace chepiao::api::cloud {

// The dashboard's task figures for the caller's circle: open tasks, today's outcomes, latency, 24
// hourly points, and the newest tasks that failed or await review.
result<boost::json::object> task_figures_json(asking const&);

}  // namespace chepiao::api::cloud
