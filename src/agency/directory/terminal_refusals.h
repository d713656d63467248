#pragma once

#include "platform/base/refusal.h"

// The error codes of terminal administration.
namespace chepiao::refusal_code {

inline constexpr auto kTerminals = std::to_array<refusal_row>({
    {"terminal_has_tasks", 409, "该终端还有未完成的任务，请等待完成，或先取消、人工处理这些任务",
     "This terminal has unfinished tasks. Wait for them, or cancel or resolve them first"},
    {"terminal_outdated", 422,
     "可用的终端都不支持此任务或其中的选项，请管理员升级终端程序及其指令脚本",
     "None of your terminals supports this task or its options. Ask an administrator to upgrade a "
     "terminal's program and playbook"},
    {"change_is_rail_only", 422, "只有铁路客票可以通过任务改签",
     "Only rail tickets can be changed by a task"},
});

inline constexpr auto terminal_has_tasks = refusal_id{kTerminals, "terminal_has_tasks"};
inline constexpr auto terminal_outdated = refusal_id{kTerminals, "terminal_outdated"};
inline constexpr auto change_is_rail_only = refusal_id{kTerminals, "change_is_rail_only"};

}  // namespace chepiao::refusal_code
