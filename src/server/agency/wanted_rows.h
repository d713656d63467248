#pragma once

#include <boost/json/object.hpp>

#include "agency/tasks/money_desk.h"
#include "agency/tasks/statistics.h"
#include "agency/tasks/task_row.h"
#include "server/agency/native.h"

// Which rows of the books a request asks for, of those that its sender may see: for a list and for
// its export alike. Each function stands in the file that is named above it. Refusals:
// invalid_field, unknown_account.

namespace chepiao::api::cloud {

// task_desk.cc
result<bureau::task_row> task_in(asking const&);  // that the path names; unknown_job
result<bureau::task_filter> tasks_wanted(asking const&);

// money_desk.cc
result<bureau::funds_filter> funds_wanted(asking const&);
boost::json::object entry_json(asking const&, bureau::entry_row const&);

// figures_desk.cc
result<bureau::figures_wish> figures_wanted(asking const&);

}  // namespace chepiao::api::cloud
