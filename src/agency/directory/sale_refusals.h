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
    {"billing_accounts_full", 409, "月结客户已达 2,000 个的上限。请修改一个不再使用的客户",
     "There are 2,000 billing accounts, which is the limit. Edit one that is no longer used"},
    {"billing_account_suspended", 409, "该月结客户已暂停挂账。请换一种付款方式，或联系财务",
     "This billing account is suspended. Take another tender, or ask finance"},
    {"not_chargeable", 409, "礼品卡和候补预付款不能挂账。请换一种付款方式",
     "Gift cards and waitlist deposits cannot be charged to an account. Take another tender"},
    {"booking_invoiced", 409, "该预订已单独开具收据，不能再挂账。请换一种付款方式",
     "This booking has an invoice of its own, so it cannot be charged to an account. Take another "
     "tender"},
    {"invoiced_monthly", 409, "该预订已挂账，列入付款单位的月度账单，不再单独开具收据",
     "This booking was charged to an account and is on that customer's monthly invoice. It gets no "
     "invoice of its own"},
    {"month_too_large", 409,
     "该客户一个月的售票和退票超过 20,000 笔，一张账单容纳不下。请改用对账单结算",
     "This customer has more than 20,000 sales and refunds in one month, which is more than an "
     "invoice holds. Bill it by its statement"},
});

inline constexpr auto reseller_has_sales = refusal_id{kOpenSales, "reseller_has_sales"};
inline constexpr auto billing_accounts_full = refusal_id{kOpenSales, "billing_accounts_full"};
inline constexpr auto billing_account_suspended =
    refusal_id{kOpenSales, "billing_account_suspended"};
inline constexpr auto not_chargeable = refusal_id{kOpenSales, "not_chargeable"};
inline constexpr auto booking_invoiced = refusal_id{kOpenSales, "booking_invoiced"};
inline constexpr auto invoiced_monthly = refusal_id{kOpenSales, "invoiced_monthly"};
inline constexpr auto month_too_large = refusal_id{kOpenSales, "month_too_large"};

}  // namespace chepiao::refusal_code
