#pragma once

#include "platform/base/refusal.h"

// The error codes of managing agency users.
namespace chepiao::refusal_code {

inline constexpr auto kMember = std::to_array<refusal_row>({
    {"member_has_funds", 409, "该用户的余额不为零，或有未完成的在线充值，请先结清",
     "This user has a balance or a pending online top-up. Settle it first"},
    {"member_has_tasks", 409, "该用户还有未结束的任务，请等待完成或先取消",
     "This user has unfinished tasks. Wait for them or cancel them first"},
    {"account_not_managed", 403, "该账号不是由管理员创建的，请用户自行找回密码，或由超级管理员办理",
     "This account was not created by an administrator. Ask its owner to reset the password, or "
     "ask a super administrator"},
});

inline constexpr auto member_has_funds = refusal_id{kMember, "member_has_funds"};
inline constexpr auto member_has_tasks = refusal_id{kMember, "member_has_tasks"};
inline constexpr auto account_not_managed = refusal_id{kMember, "account_not_managed"};

}  // namespace chepiao::refusal_code
