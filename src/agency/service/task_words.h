#pragma once

#include <optional>
#include <string_view>

#include "agency/dispatch/task.h"
#include "agency/dispatch/terminal.h"
#include "agency/tasks/task_row.h"

// What tasks' states and the like are called outside.

namespace chepiao::api::cloud {

std::string_view code_of(agency::task_state);  // "RETRY_WAIT"
// One of the five that callers know: 待分配, 已分配, 执行中, 已完成, 失败.
std::string_view status_of(agency::task_state);
std::optional<agency::task_state> state_named(std::string_view code);
std::string_view name_of(bureau::task_source);  // "api"
std::optional<bureau::task_source> source_named(std::string_view);
std::string_view name_of(bureau::task_step);              // "taken"
std::string_view name_of(agency::task_released::reason);  // "not_taken"

}  // namespace chepiao::api::cloud
