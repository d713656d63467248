#pragma once

#include "platform/base/refusal.h"

// The error codes of promo codes.
namespace chepiao::refusal_code {

inline constexpr auto kPromo = std::to_array<refusal_row>({
    {"unknown_promo_code", 404, "优惠码不存在，请检查后重新输入",
     "This promo code does not exist. Check it and try again"},
    {"promo_code_not_valid_now", 409, "优惠码尚未生效或已失效",
     "This promo code is not valid at the moment"},
    {"promo_code_used_up", 409, "优惠码已被用完", "This promo code has been fully redeemed"},
    {"promo_code_already_used", 409, "您已用完此优惠码的使用次数",
     "You have already used this promo code"},
    {"promo_code_not_applicable", 409, "优惠码不适用于此行程",
     "This promo code does not apply to this journey"},
    {"promo_code_below_minimum", 409, "订单金额未达到此优惠码的使用门槛",
     "The order total is below the minimum for this promo code"},
    {"promo_code_needs_account", 409, "请登录后使用此优惠码", "Sign in to use this promo code"},
    {"promo_code_exists", 409, "此优惠码已存在，请换一个",
     "This promo code already exists. Choose another"},
    {"too_many_promo_codes", 409, "优惠码数量已达上限，请修改并复用已有的优惠码",
     "The limit of promo codes has been reached. Edit and reuse an existing one"},
});

inline constexpr auto unknown_promo_code = refusal_id{kPromo, "unknown_promo_code"};
inline constexpr auto promo_code_not_valid_now = refusal_id{kPromo, "promo_code_not_valid_now"};
inline constexpr auto promo_code_used_up = refusal_id{kPromo, "promo_code_used_up"};
inline constexpr auto promo_code_already_used = refusal_id{kPromo, "promo_code_already_used"};
inline constexpr auto promo_code_not_applicable = refusal_id{kPromo, "promo_code_not_applicable"};
inline constexpr auto promo_code_below_minimum = refusal_id{kPromo, "promo_code_below_minimum"};
inline constexpr auto promo_code_needs_account = refusal_id{kPromo, "promo_code_needs_account"};
inline constexpr auto promo_code_exists = refusal_id{kPromo, "promo_code_exists"};
inline constexpr auto too_many_promo_codes = refusal_id{kPromo, "too_many_promo_codes"};

}  // namespace chepiao::refusal_code
