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
    {"fare_in_review", 409, "这个 PNR 已出票，票款正等待管理员核定",
     "This PNR is ticketed, and its fare is waiting for an administrator"},
    {"deduction_too_large", 409, "分部管理员只能扣回自己为该用户充值的款项",
     "A branch's administrator can only take back what they gave this user"},
    {"branch_funds_short", 409, "您自己的余额不足。分部只能转出已有的款项，请先联系运营方为您充值",
     "Your own balance is too low. A branch can only pass on what it has: ask the operator to "
     "recharge you first"},
    {"credit_needs_operator", 403, "只有运营方可以提高信用额度",
     "Only the operator can raise a credit limit"},
    {"pnr_not_yours", 403, "该 PNR 不属于您。如需使用，请联系管理员转给您或与您共享",
     "This PNR is not yours. Ask an administrator to assign it to you or share it with you"},
    {"currency_mismatch", 409,
     "车票与代理余额的币种不同，系统不做换算。请超级管理员核对代理设置 money.currency",
     "The ticket and agency balances are in different currencies, and nothing is converted. Ask a "
     "super administrator to check the agency setting money.currency"},
});

inline constexpr auto member_has_funds = refusal_id{kMember, "member_has_funds"};
inline constexpr auto member_has_tasks = refusal_id{kMember, "member_has_tasks"};
inline constexpr auto account_not_managed = refusal_id{kMember, "account_not_managed"};
inline constexpr auto fare_in_review = refusal_id{kMember, "fare_in_review"};
inline constexpr auto deduction_too_large = refusal_id{kMember, "deduction_too_large"};
inline constexpr auto branch_funds_short = refusal_id{kMember, "branch_funds_short"};
inline constexpr auto credit_needs_operator = refusal_id{kMember, "credit_needs_operator"};
inline constexpr auto pnr_not_yours = refusal_id{kMember, "pnr_not_yours"};
inline constexpr auto currency_mismatch = refusal_id{kMember, "currency_mismatch"};

}  // namespace chepiao::refusal_code
