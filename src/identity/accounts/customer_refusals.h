#pragma once

#include "platform/base/refusal.h"

// The error codes of managing customers and of the first run.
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
    {"setup_link_invalid", 403, "设置链接无效。请使用服务器最近一次启动时输出的链接",
     "This setup link is invalid. Use the link that the server printed when it last started"},
    {"setup_complete", 409, "已有管理员账号，请登录",
     "An administrator already exists. Please sign in"},
});

inline constexpr auto account_disabled = refusal_id{kCustomer, "account_disabled"};
inline constexpr auto own_account = refusal_id{kCustomer, "own_account"};
inline constexpr auto last_administrator = refusal_id{kCustomer, "last_administrator"};
inline constexpr auto more_privileged_account = refusal_id{kCustomer, "more_privileged_account"};
inline constexpr auto account_has_role = refusal_id{kCustomer, "account_has_role"};
inline constexpr auto setup_link_invalid = refusal_id{kCustomer, "setup_link_invalid"};
inline constexpr auto setup_complete = refusal_id{kCustomer, "setup_complete"};

}  // namespace chepiao::refusal_code
