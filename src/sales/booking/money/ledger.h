#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/money.h"
#include "sales/event/ledger_account.h"

namespace chepiao {

// Double entry: every transfer takes from one account what it adds to another, so that the balances
// of a currency always sum up to nothing. Whole minor units; overflow is CHECKed. Used by the
// writer only.
class ledger {
 public:
  // CHECKs that the amount is not negative and that the accounts differ.
  void transfer(currency, ledger_account from, ledger_account to, minor_units amount);

  minor_units balance(currency, ledger_account) const;  // 0 for an account never used
  // Transfers of something since this object was made.
  std::uint64_t transfers() const { return transfers_; }
  // Calls visit(currency, account, balance) for every account that was ever used, in order.
  template <typename Visit>
  void visit(Visit const& visit) const {
    for (auto const& [key, balance] : balances_) {
      visit(key.first, key.second, minor_units{balance});
    }
  }

  // The same bytes for the same balances, and back. load() throws corrupt_bytes, also when a
  // currency does not sum up to nothing.
  void save(byte_writer&) const;
  void load(byte_reader&);

 private:
  void add(currency, ledger_account, std::int64_t signed_amount);

  std::map<std::pair<currency, ledger_account>, std::int64_t> balances_;
  std::uint64_t transfers_ = 0;
};

}  // namespace chepiao
