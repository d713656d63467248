#pragma once

#include "identity/accounts/field_reasons.h"

// Reasons for refusing a change of an office. Each is sent as `invalid_field` with its own text.

namespace chepiao::field_reason {

inline constexpr auto office_has_terminals =
    invalid("该 Office 还有终端，请先删除终端再更改类型",
            "The office has terminals. Delete them before you change its kind");
inline constexpr auto office_has_tasks =
    invalid("该 Office 还有未结束的任务，请等其结束或取消后再更改类型",
            "The office has unfinished tasks. Finish or cancel them before you change its kind");

}  // namespace chepiao::field_reason
