#pragma once

#include <array>

#include "platform/base/refusal.h"

// The error codes of text messages and of signing in by phone.
namespace chepiao::refusal_code {

inline constexpr auto kPhoneSignIn = std::to_array<refusal_row>({
    {"sms_unavailable", 409, "目前无法发送短信，请稍后再试或使用邮箱",
     "We cannot send text messages at the moment. Try again later, or use an email address"},
    {"phone_not_reachable", 422,
     "无法向此号码发送短信。请在号码前加上“+”和国家代码，或换一个手机号、使用邮箱",
     "We cannot text this number. Begin it with + and its country code, or use another mobile "
     "number or an email address"},
    {"too_many_codes", 429, "短信发送过于频繁，请稍后再试",
     "Too many text messages were requested. Please wait, then try again"},
    {"sms_code_invalid", 422, "短信验证码不正确或已失效",
     "This code is wrong or has expired. Check it, or ask for a new one"},
    {"phone_taken", 409,
     "此手机号已用于登录另一个账号。请先用验证码登录该账号，更换其手机号或将其注销",
     "Another account signs in with this number. Sign in to it with a code, and change its number "
     "or delete it"},
    {"phone_signs_in", 409, "当前手机号用于登录，请在“我的账号”中更换。如需删除，请先验证一个邮箱",
     "You sign in with your present number. Change it under My account. To remove it, verify an "
     "email address first"},
    {"phone_not_linked", 409, "此手机号尚未绑定账号。请先用密码登录，再在“我的账号”中绑定",
     "This number is not linked to an account yet. Sign in with your password, and link it under "
     "My account"},
});

inline constexpr auto sms_unavailable = refusal_id{kPhoneSignIn, "sms_unavailable"};
inline constexpr auto phone_not_reachable = refusal_id{kPhoneSignIn, "phone_not_reachable"};
inline constexpr auto too_many_codes = refusal_id{kPhoneSignIn, "too_many_codes"};
inline constexpr auto sms_code_invalid = refusal_id{kPhoneSignIn, "sms_code_invalid"};
inline constexpr auto phone_taken = refusal_id{kPhoneSignIn, "phone_taken"};
inline constexpr auto phone_signs_in = refusal_id{kPhoneSignIn, "phone_signs_in"};
inline constexpr auto phone_not_linked = refusal_id{kPhoneSignIn, "phone_not_linked"};

}  // namespace chepiao::refusal_code
