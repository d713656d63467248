#pragma once

#include "sales/booking/money/ledger.h"

namespace chepiao::test {

// The sum of all balances in a currency, which must be zero.
inline minor_units ledger_sum(ledger const& accounts, currency money) {
  auto total = minor_units{};
  for (auto i = 0; i < kLedgerAccounts; ++i) {
    total += accounts.balance(money, static_cast<ledger_account>(i));
  }
  return total;
}

}  // namespace chepiao::test
