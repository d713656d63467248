#pragma once

#include <array>
#include <string_view>

#include "platform/base/enum_table.h"
#include "sales/event/event.h"

// Names of the values by which sales are filtered and grouped, each in the order of its enum in
// sales/event/event.h.

namespace chepiao::reports {

struct group_name {
  std::string_view code;
  std::string_view zh;
  std::string_view en;
};

inline constexpr auto kChannelNames = std::to_array<group_name>({
    {"web", "线上", "Online"},
    {"counter", "窗口", "Counter"},
    {"agency", "代理", "Agency"},
});

inline constexpr auto kMethodNames = std::to_array<group_name>({
    {"sandbox", "沙箱（测试）", "Sandbox (test)"},
    {"alipay", "支付宝", "Alipay"},
    {"wechat_pay", "微信支付", "WeChat Pay"},
    {"stripe", "Stripe", "Stripe"},
    {"counter", "现金", "Cash"},
    {"balance", "余额", "Balance"},
    {"voucher", "代金券", "Voucher"},
    {"agency_prepaid", "代理账户", "Agency account"},
    {"counter_tenders", "窗口刷卡及其他", "Card and other tenders"},
    {"on_account", "挂账（月结）", "On account"},
});
// Of the reports only. The journal records a fare that an agency's funds paid as cash.
constexpr auto kAgencyPrepaid = static_cast<payment_method>(kMethodNames.size() - 3);
// Likewise: a counter sale of which cash paid less than half.
constexpr auto kCounterTenders = static_cast<payment_method>(kMethodNames.size() - 2);
// Likewise: a sale that was charged to a billing account.
constexpr auto kOnAccount = static_cast<payment_method>(kMethodNames.size() - 1);
static_assert(kMethodNames.size() == kEnumCount<payment_method> + 3);

inline constexpr auto kCauseNames = std::to_array<group_name>({
    {"requested", "旅客申请", "Passenger's request"},
    {"waived", "免收退票费", "Fee waived"},
    {"disruption", "停运或调整", "Disruption"},
    {"voided", "作废", "Voided sale"},
});
// Of the reports only. The journal records the refund of a void as waived.
constexpr auto kVoidedSale = static_cast<refund_cause>(kCauseNames.size() - 1);
static_assert(kCauseNames.size() == kEnumCount<refund_cause> + 1);

}  // namespace chepiao::reports
