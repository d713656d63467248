#pragma once

#include <optional>
#include <string>

#include "agency/dispatch/ids.h"
#include "agency/tasks/papers.h"
#include "agency/tasks/task_row.h"
#include "platform/db/sql.h"

namespace chepiao::bureau {

std::optional<task_row> find_task(sql::connection&, agency::task_id);

// Those of the whole, when it is a part. Nothing: there are none any more, or they are damaged.
std::optional<std::string> parameters_of(sql::connection&, cipher const&, agency::task_id);

// Under which lease the result to show was reported. Nothing: no report has counted.
std::optional<agency::lease_id> lease_of_result(sql::connection&,
                                                papers const&,
                                                agency::task_id);

}  // namespace chepiao::bureau
