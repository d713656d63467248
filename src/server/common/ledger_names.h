#pragma once

#include <array>
#include <string_view>

#include "platform/base/enum_table.h"
#include "sales/event/ledger_account.h"

namespace chepiao::api {

// The ledger's accounts on the wire, by LedgerAccount in proto/event.proto.
inline constexpr auto kLedgerAccountNames = std::to_array<std::string_view>(
    {"sandbox", "customer_funds", "revenue", "fees", "alipay", "wechat_pay", "stripe", "counter",
     "balances", "payouts", "reversals", "vouchers", "goodwill", "counter_tenders",
     "opening_balances"});
static_assert(kLedgerAccountNames.size() == kEnumCount<ledger_account>);

}  // namespace chepiao::api
