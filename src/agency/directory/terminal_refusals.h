#pragma once

#include "platform/base/refusal.h"

// The error codes of terminal administration.
namespace chepiao::refusal_code {

inline constexpr auto kTerminals = std::to_array<refusal_row>({
    {"terminal_has_tasks", 409, "该终端还有未完成的任务，请等待完成，或先取消、人工处理这些任务",
     "This terminal has unfinished tasks. Wait for them, or cancel or resolve them first"},
});

inline constexpr auto terminal_has_tasks = refusal_id{kTerminals, "terminal_has_tasks"};

}  // namespace chepiao::refusal_code
