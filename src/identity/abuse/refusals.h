#pragma once

#include "platform/base/refusal.h"

// The error codes of bot mitigation.
namespace chepiao::refusal_code {

inline constexpr auto kAbuse = std::to_array<refusal_row>({
    {"challenge_required", 403, "请先完成验证", "Please complete the security check to continue"},
    {"challenge_failed", 422, "验证未通过，请重试", "The security check failed. Please try again"},
    {"automated_request", 403, "请求疑似由程序自动发出，暂不受理",
     "This request was blocked because it looks automated. Please try again later"},
});

inline constexpr auto challenge_required = refusal_id{kAbuse, "challenge_required"};
inline constexpr auto challenge_failed = refusal_id{kAbuse, "challenge_failed"};
inline constexpr auto automated_request = refusal_id{kAbuse, "automated_request"};

}  // namespace chepiao::refusal_code
