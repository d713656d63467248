#pragma once

#include <optional>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/task_row.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// The task that stands in for one that ended without success.
struct task_retry {
  task_id task{};
  bool is_new = false;  // false: an earlier retry is running or has succeeded
};

// The task that was published as this one's retry, if any.
std::optional<bureau::task_row> retry_of(api::agency_cloud&, bureau::task_row const&);
// The task, its retry, the retry of that and so on. Refusal: not_allowed (task: too many retries).
result<std::vector<bureau::task_row>> retry_chain(api::agency_cloud&, bureau::task_row const&);

// Publishes a failed or expired task again, as a new task of the same user. Blocks. Refusals: those
// of draw_up(); quote_outdated when the retry would exceed the price that the user accepted;
// not_allowed (state: it was cancelled; parts: retry each part; params: erased; task: too many
// retries).
result<task_retry> republish_task(api::agency_cloud&, bureau::task_row const&);

}  // namespace chepiao::agency
