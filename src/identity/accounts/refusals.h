#pragma once

#include "platform/base/refusal.h"

// The error codes of accounts, sessions and roles.
namespace chepiao::refusal_code {

inline constexpr auto kAccount = std::to_array<refusal_row>({
    {"wrong_credentials", 401, "用户名或密码不正确", "Incorrect username or password"},
    {"username_taken", 409, "用户名已被使用，请换一个",
     "This username is already taken. Choose another one"},
    {"unknown_account", 404, "账号不存在", "Account not found"},
    {"weak_password", 422, "密码至少需要 8 个字符", "Use a password of at least 8 characters"},
    {"too_many_attempts", 429, "尝试次数过多，请稍后再试",
     "Too many attempts. Please try again later"},
    {"own_order", 403, "不能处理本人的订单，请由同事办理",
     "You cannot handle your own order. Ask a colleague"},
    {"second_factor_required", 401, "请输入动态验证码",
     "Enter the code from your authenticator app"},
    {"code_invalid", 422, "验证码或链接无效，或已过期",
     "This code or link is invalid or has expired"},
    {"session_reused", 401, "登录凭证被重复使用，该登录已注销，请重新登录",
     "You have been signed out for your security, because this session token was used twice. "
     "Please sign in again"},
    {"unknown_session", 404, "登录记录不存在或已退出", "Session not found"},
    {"unknown_sign_in", 404, "该登录请求不存在或已过期",
     "This sign-in request is invalid or has expired. Please start again"},
    {"email_not_verified", 409, "请先验证邮箱", "Please verify your email address first"},
    {"email_unavailable", 409, "此操作需要发送邮件，但本站目前无法发送",
     "This needs an email, and we cannot send any at the moment"},
    {"identity_provider_failed", 502, "单点登录失败。请重试、改用密码登录或联系管理员",
     "Single sign-on failed. Try again, sign in with a password, or contact the administrator"},
    {"unknown_role", 404, "角色不存在", "Role not found"},
    {"unknown_client", 404, "接口应用不存在", "API client not found"},
    {"journeys_ahead", 409, "该账号还有未完成的行程或订单，请在行程结束、取消或退票后再试",
     "This account still has upcoming trips or open orders. Complete, cancel or refund them first"},
});

inline constexpr auto wrong_credentials = refusal_id{kAccount, "wrong_credentials"};
inline constexpr auto username_taken = refusal_id{kAccount, "username_taken"};
inline constexpr auto unknown_account = refusal_id{kAccount, "unknown_account"};
inline constexpr auto weak_password = refusal_id{kAccount, "weak_password"};
inline constexpr auto too_many_attempts = refusal_id{kAccount, "too_many_attempts"};
inline constexpr auto own_order = refusal_id{kAccount, "own_order"};
inline constexpr auto second_factor_required = refusal_id{kAccount, "second_factor_required"};
inline constexpr auto code_invalid = refusal_id{kAccount, "code_invalid"};
inline constexpr auto session_reused = refusal_id{kAccount, "session_reused"};
inline constexpr auto unknown_session = refusal_id{kAccount, "unknown_session"};
inline constexpr auto unknown_sign_in = refusal_id{kAccount, "unknown_sign_in"};
inline constexpr auto email_not_verified = refusal_id{kAccount, "email_not_verified"};
inline constexpr auto email_unavailable = refusal_id{kAccount, "email_unavailable"};
inline constexpr auto identity_provider_failed = refusal_id{kAccount, "identity_provider_failed"};
inline constexpr auto unknown_role = refusal_id{kAccount, "unknown_role"};
inline constexpr auto unknown_client = refusal_id{kAccount, "unknown_client"};
inline constexpr auto journeys_ahead = refusal_id{kAccount, "journeys_ahead"};

}  // namespace chepiao::refusal_code
