#pragma once

#include <array>
#include <map>
#include <set>

#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/money.h"

namespace chepiao::agency {

// The money of all, changed by transfers only.
class purse {
 public:
  void move(transfer const&);
  void set_credit(account_id user, fine_units limit) { users_[user].credit = limit; }
  // After a reversal, which alone can take a user below the credit limit.
  void note_overdraft(account_id);
  bool was_overdrawn(account_id user) const { return overdrawn_.contains(user); }

  funds of(account_id) const;
  fine_units balance(fund which) const { return balances_[std::to_underlying(which)]; }
  std::map<account_id, funds> const& users() const { return users_; }

  // While loading.
  void restore(account_id, funds const&);
  void restore(fund, fine_units);

 private:
  std::map<account_id, funds> users_;
  std::array<fine_units, kFunds> balances_{};
  std::set<account_id> overdrawn_;  // not saved: a snapshot's balances tell
};

}  // namespace chepiao::agency
