#pragma once

#include "platform/base/refusal.h"

// The error codes of managing customers, of staff invitations and of the first run.
namespace chepiao::refusal_code {

inline constexpr auto kCustomer = std::to_array<refusal_row>({
    {"account_disabled", 403, "该账号已被停用，请联系客服",
     "This account has been disabled. Please contact customer service"},
    {"own_account", 403, "不能停用或删除本人的账号，请由同事办理",
     "You cannot disable or delete your own account here. Ask a colleague"},
    {"last_administrator", 409, "这是最后一位管理员，请先任命另一位管理员",
     "This is the only administrator. Appoint another one first"},
    {"more_privileged_account", 403, "该账号拥有您没有的权限，请由管理员办理",
     "This account has permissions that you do not have. Ask an administrator"},
    {"account_has_role", 409, "员工账号和接口应用不能在此删除，请先撤销其角色",
     "Staff accounts and API clients cannot be deleted here. Remove their roles first"},
    {"name_not_correctable", 409, "这张车票没有单独保存的姓名，无法更正。请退票后重新购票",
     "This ticket has no name of its own to correct. Refund it and sell a new one"},
    {"email_not_correctable", 409, "只能更正免注册购票客户的邮箱。注册用户请在账号设置中自行修改",
     "Only a guest's email address can be corrected. Registered customers change theirs in their "
     "account"},
    {"email_guards_voucher", 403,
     "新邮箱将能看到该客户的代金券兑换码。请财务人员先作废仍有余额的礼品卡或代金券并补发新券，再更"
     "正邮箱",
     "The new address would get this customer's voucher codes. Ask finance to void and replace any "
     "gift card or credit that has a balance, and then to correct the address"},
    {"setup_link_invalid", 403, "设置链接无效。请使用服务器最近一次启动时输出的链接",
     "This setup link is invalid. Use the link that the server printed when it last started"},
    {"setup_complete", 409, "已有管理员账号，请登录",
     "An administrator already exists. Please sign in"},
    {"invitation_invalid", 404,
     "邀请链接无效：可能已被使用、撤销或被新链接取代。请登录，或请管理员重新邀请",
     "This invitation was used, revoked or replaced. Sign in, or ask for a new invitation"},
    {"invitation_expired", 409, "邀请已过期，请让管理员重新发送",
     "This invitation has expired. Ask for it to be sent again"},
    {"invitation_for_other_address", 409,
     "该邀请发给了另一个邮箱。请登录使用该邮箱的账号，或新建账号",
     "This invitation is for another email address. Sign in with its account, or create one"},
    {"too_many_invitations", 409, "待接受的邀请过多，请先撤销一些",
     "Too many invitations are pending. Revoke some first"},
});

inline constexpr auto account_disabled = refusal_id{kCustomer, "account_disabled"};
inline constexpr auto own_account = refusal_id{kCustomer, "own_account"};
inline constexpr auto last_administrator = refusal_id{kCustomer, "last_administrator"};
inline constexpr auto more_privileged_account = refusal_id{kCustomer, "more_privileged_account"};
inline constexpr auto account_has_role = refusal_id{kCustomer, "account_has_role"};
inline constexpr auto name_not_correctable = refusal_id{kCustomer, "name_not_correctable"};
inline constexpr auto email_not_correctable = refusal_id{kCustomer, "email_not_correctable"};
inline constexpr auto email_guards_voucher = refusal_id{kCustomer, "email_guards_voucher"};
inline constexpr auto setup_link_invalid = refusal_id{kCustomer, "setup_link_invalid"};
inline constexpr auto setup_complete = refusal_id{kCustomer, "setup_complete"};
inline constexpr auto invitation_invalid = refusal_id{kCustomer, "invitation_invalid"};
inline constexpr auto invitation_expired = refusal_id{kCustomer, "invitation_expired"};
inline constexpr auto invitation_for_other_address =
    refusal_id{kCustomer, "invitation_for_other_address"};
inline constexpr auto too_many_invitations = refusal_id{kCustomer, "too_many_invitations"};

}  // namespace chepiao::refusal_code
