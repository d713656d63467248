#pragma once

#include <array>
#include <map>

#include "agency/dispatch/dispatcher.h"
#include "agency/dispatch/money.h"

namespace chepiao::agency {

// The money of all, changed by transfers only.
class purse {
 public:
  void move(transfer const&);
  void set_credit(account_id user, fine_units limit) { users_[user].credit = limit; }

  funds of(account_id) const;
  fine_units balance(fund which) const { return balances_[std::to_underlying(which)]; }
  std::map<account_id, funds> const& users() const { return users_; }

  // While loading.
  void restore(account_id, funds const&);
  void restore(fund, fine_units);

 private:
  std::map<account_id, funds> users_;
  std::array<fine_units, kFunds> balances_{};
};

}  // namespace chepiao::agency
