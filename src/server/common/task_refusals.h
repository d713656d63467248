#pragma once

#include "platform/base/refusal.h"

// The reasons for which an action on an agency task is refused.
namespace chepiao::refusal_code {

inline constexpr auto kTaskActions = std::to_array<refusal_row>({
    {"task_ended", 409, "该任务已结束", "This task has already ended"},
    {"task_not_retryable", 409, "只有失败或超时的任务可以重试",
     "Only a failed or expired task can be retried"},
    {"task_outcome_unknown", 409, "该任务可能已经执行，需由管理员核实后再处理",
     "This task may already have run. An administrator must check it first"},
});

inline constexpr auto task_ended = refusal_id{kTaskActions, "task_ended"};
inline constexpr auto task_not_retryable = refusal_id{kTaskActions, "task_not_retryable"};
inline constexpr auto task_outcome_unknown = refusal_id{kTaskActions, "task_outcome_unknown"};

}  // namespace chepiao::refusal_code
