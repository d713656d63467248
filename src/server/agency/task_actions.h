#pragma once

#include "agency/service/task_retry.h"
#include "platform/text/json_fields.h"
#include "server/agency/native.h"

// Actions on one task that several routes share.

namespace chepiao::api::cloud {

// The terminal named by `terminal_id`, which the caller administers. Refusals: invalid_field,
// not_found.
result<agency::terminal_id> read_target_terminal(asking const&, json_fields const&);
result<std::uint8_t> read_priority(json_fields const&);

// Retries a failed or expired task, unless it is a write that may have been carried out. Asked
// again, it names the same retry. Refusals: task_not_retryable, task_outcome_unknown, and those of
// republish_task().
result<agency::task_retry> retry_if_safe(agency_cloud&, bureau::task_row const&);

// POST /api/v1/tasks/{id}/retry
result<told> retry_own_task(asking const&);

}  // namespace chepiao::api::cloud
