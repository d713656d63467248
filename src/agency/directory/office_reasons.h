#pragma once

#include "identity/accounts/field_reasons.h"

// Reasons for refusing a change of an office, its terminals, its branch or a user. Each is sent as
// `invalid_field` with its own text.

namespace chepiao::field_reason {

inline constexpr auto office_has_terminals =
    invalid("该 Office 还有终端，请先删除终端再更改类型",
            "The office has terminals. Delete them before you change its kind");
inline constexpr auto office_has_tasks =
    invalid("该 Office 还有未结束的任务，请等其结束或取消后再更改类型",
            "The office has unfinished tasks. Finish or cancel them before you change its kind");

inline constexpr auto grant_of_another =
    invalid("该用户的这项 Office 授权不是您给的，您只能收回，不能修改",
            "Somebody else gave this user the office. You can revoke that, but not change it");
inline constexpr auto grant_outlasts_own =
    invalid("不能晚于您自己的授权期限；不填则随您的授权到期",
            "It cannot end after your own access. Leave it empty to end it with yours");

inline constexpr auto terminal_is_assigned =
    invalid("该终端已分配，请先取消分配再更换 Office",
            "The terminal is assigned. Clear its assignment before you move it to another office");
inline constexpr auto assignee_lacks_office =
    invalid("该用户还不能使用此终端所在的 Office，请先为其授权",
            "This user has no access to the terminal's office. Grant it first");
inline constexpr auto assignee_not_staff =
    invalid("该账号没有查看终端的权限，请先授予管理员角色",
            "This account may not see terminals. Give it the administrator role first");
inline constexpr auto branch_name_taken =
    invalid("同一上级下已有同名的分部", "Another branch of the same parent has this name");
inline constexpr auto user_has_other_value =
    invalid("该用户已存在，此项已有其他值。留空即可保留原值",
            "This user already exists, with another value here. Leave it empty to keep that");

}  // namespace chepiao::field_reason
