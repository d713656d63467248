#pragma once

#include "platform/base/refusal.h"

// The error codes of payment providers.
namespace chepiao::refusal_code {

inline constexpr auto kPayment = std::to_array<refusal_row>({
    {"notice_invalid", 401, "支付通知签名或内容无效",
     "The payment notification has an invalid signature or content"},
    {"payment_provider_failed", 502, "支付服务暂不可用，请稍后重试",
     "The payment service is temporarily unavailable. Please try again later"},
    {"invalid_top_up_amount", 422, "充值金额超出允许的范围，或小数位数多于该币种",
     "The top-up is below the minimum or above the maximum, or has more decimals than its "
     "currency"},
    {"too_many_top_ups", 409, "未支付的充值过多，请在 15 分钟后重试",
     "You have too many unpaid top-ups. Try again in 15 minutes"},
    {"refund_under_way", 409, "支付平台正在处理这笔退款，再人工退款会重复支付",
     "The provider is processing this refund. Paying it by hand would pay it twice"},
    {"refund_outcome_unknown", 409, "尚不确定支付平台是否已受理这笔退款，请先到其后台核实",
     "The provider may have accepted this refund. Check in its dashboard first"},
    {"refund_held", 409, "这笔支付还有争议或更早的退款未结束，暂不能人工退款",
     "This refund must wait until the payment's dispute or earlier refund has ended"},
    {"wechat_authorization_invalid", 422, "微信授权已失效，未扣款。请重新支付",
     "The WeChat authorization is no longer valid, and you have not been charged. Please pay "
     "again"},
});

inline constexpr auto notice_invalid = refusal_id{kPayment, "notice_invalid"};
inline constexpr auto payment_provider_failed = refusal_id{kPayment, "payment_provider_failed"};
inline constexpr auto invalid_top_up_amount = refusal_id{kPayment, "invalid_top_up_amount"};
inline constexpr auto too_many_top_ups = refusal_id{kPayment, "too_many_top_ups"};
inline constexpr auto refund_under_way = refusal_id{kPayment, "refund_under_way"};
inline constexpr auto refund_outcome_unknown = refusal_id{kPayment, "refund_outcome_unknown"};
inline constexpr auto refund_held = refusal_id{kPayment, "refund_held"};
inline constexpr auto wechat_authorization_invalid =
    refusal_id{kPayment, "wechat_authorization_invalid"};

}  // namespace chepiao::refusal_code
