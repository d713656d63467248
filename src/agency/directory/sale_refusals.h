#pragma once

#include "platform/base/refusal.h"

// The error codes of sales on account.
namespace chepiao::refusal_code {

inline constexpr auto kOpenSales = std::to_array<refusal_row>({
    {"reseller_has_sales", 409,
     "该代售点售出的车票尚未使用或仍可退款，或还有退款未退给旅客，暂不能删除。"
     "请先暂停其售票，让其把退款退给旅客并保存对账单，待最后一程结束数日后再删除",
     "This reseller has sold tickets that can still be used or refunded, or owes a passenger a "
     "refund. Suspend it, have it pay out its refunds, save its statements, and delete it some "
     "days after the last trip"},
});

inline constexpr auto reseller_has_sales = refusal_id{kOpenSales, "reseller_has_sales"};

}  // namespace chepiao::refusal_code
