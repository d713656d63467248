#pragma once

#include <cstdint>

#include "platform/base/enum_table.h"

namespace chepiao {

// An account of the ledger. Each currency has one of each kind. Events store the numbers.
enum class ledger_account : std::uint8_t {
  sandbox,  // the world outside, reached by the sandbox payment method: minus what it brought in
  customer_funds,  // captured, not yet earned: owed to the buyer
  revenue,         // earned by tickets
  fees,            // kept from refunds
  // Worlds outside, too: minus what came from there and stayed.
  alipay,
  wechat_pay,
  stripe,
  counter,    // cash
  balances,   // paid in by accounts, not yet spent: owed to them
  payouts,    // due back to buyers, not yet there
  reversals,  // minus what disputes and external refunds took, less the payouts that they covered
  vouchers,   // owed to whoever has one
  goodwill,   // minus the vouchers that staff issued, less those that they voided
  counter_tenders,   // as `counter`, for cards and other tenders
  opening_balances,  // minus what imported bookings, passes and vouchers are worth
};
constexpr auto kLedgerAccounts = int{kEnumCount<ledger_account>};

}  // namespace chepiao
