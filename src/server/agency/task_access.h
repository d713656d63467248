#pragma once

#include <optional>
#include <string_view>

#include "agency/tasks/task_row.h"
#include "server/agency/native.h"

// Access checks for tasks, and for routes that combine what several permissions allow.

namespace chepiao::api::cloud {

// Where a user is administered, or was until they were deleted.
std::optional<scope> where_user_is(offices::records const&, account_id);

// Their own task, or for staff one whose user or office they administer.
bool may_see(asking const&, bureau::task_row const&);

// Refusal: unknown_job, also for a task that the caller may not see.
result<bureau::task_row> visible_task(asking const&, std::string_view id);

// The same request as the route with that permission would get it: `own` on an own route, `staff`
// with its reach on a staff route. Refusal: not_allowed.
result<asking> with_permission(asking const&, std::string_view own, std::string_view staff);

}  // namespace chepiao::api::cloud
