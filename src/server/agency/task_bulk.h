#pragma once

#include "server/agency/native.h"

namespace chepiao::api::cloud {

// POST /api/v1/agency/task-batches and its staff twin. Applies one action to up to 100 tasks, each
// as its single route would, and answers with a result for each.
result<told> run_task_batch(asking const&);

}  // namespace chepiao::api::cloud
