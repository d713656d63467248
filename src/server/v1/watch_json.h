#pragma once

#include "catalog/timetable/timetable.h"
#include "contract/schemas/WatchJob.h"
#include "identity/accounts/identity.h"
#include "retail/watch/watch_job.h"

namespace chepiao::api::v1 {

// Without the status of its orders.
contract::WatchJob watch_job_json(timetable const&, identity const&, watch_job const&);

}  // namespace chepiao::api::v1
