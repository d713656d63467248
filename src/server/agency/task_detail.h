#pragma once

#include <boost/json/object.hpp>

#include "agency/tasks/task_row.h"
#include "server/agency/native.h"

namespace chepiao::api::cloud {

// A task's detail with the records that belong to it: command log, ledger entries, callback and
// retry. Entries and callback are left out for a caller who may not see them on their own routes.
boost::json::object task_with_records(asking const&, bureau::task_row const&);

}  // namespace chepiao::api::cloud
