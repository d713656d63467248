#pragma once

#include "platform/base/refusal.h"

// The error codes of guest checkout and of optional identity documents.
namespace chepiao::refusal_code {

inline constexpr auto kGuestCheckout = std::to_array<refusal_row>({
    {"guest_checkout_off", 403, "目前不支持免注册购票，请登录后购买",
     "Guest checkout is not available. Sign in to book"},
    {"account_required", 403, "此功能需要账号，请登录或注册",
     "You need an account for this. Sign in or create one"},
    {"guest_link_invalid", 403, "订单链接无效，请重新打开邮件中的完整链接，或申请重发",
     "This booking link is not valid. Open the whole link from your email, or ask for a new one"},
    {"guest_link_expired", 403, "订单链接已过期，如需帮助请联系客服",
     "This booking link has expired. Contact customer service if you need help"},
    {"checkout_token_required", 403, "请在购票时使用的浏览器中更正邮箱，或联系客服",
     "Correct the address in the browser that you booked with, or contact customer service"},
    {"document_required", 422, "学生票和残疾军人票须填写身份证件",
     "Student and disabled veteran tickets need an identity document"},
});

inline constexpr auto guest_checkout_off = refusal_id{kGuestCheckout, "guest_checkout_off"};
inline constexpr auto account_required = refusal_id{kGuestCheckout, "account_required"};
inline constexpr auto guest_link_invalid = refusal_id{kGuestCheckout, "guest_link_invalid"};
inline constexpr auto guest_link_expired = refusal_id{kGuestCheckout, "guest_link_expired"};
inline constexpr auto checkout_token_required =
    refusal_id{kGuestCheckout, "checkout_token_required"};
inline constexpr auto document_required = refusal_id{kGuestCheckout, "document_required"};

}  // namespace chepiao::refusal_code
