#pragma once

#include "identity/accounts/field_reasons.h"

// Reasons for refusing a change of the setting money.currency. Each is sent as `invalid_field` with
// its own text.

namespace chepiao::field_reason {

inline constexpr auto currency_unknown = invalid("应为大写的 ISO 4217 币种代码，如 EUR",
                                                 "Use an ISO 4217 code in capitals, such as EUR");
inline constexpr auto currency_has_top_ups =
    invalid("还有未完成的在线充值，请等其到账或关闭后再更改币种",
            "Online top-ups are open. Change the currency when they are paid or closed");
inline constexpr auto currency_not_reset =
    invalid("币种不能恢复默认，请直接设置", "The currency cannot be reset. Set it instead");

}  // namespace chepiao::field_reason
