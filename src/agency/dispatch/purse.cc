#include "agency/dispatch/purse.h"

#include "platform/base/check.h"

namespace chepiao::agency {

void purse::move(transfer const& moved) {
  CHECK(count(moved.amount) > 0 && moved.from != moved.to);
  auto const change = [&](fund which, fine_units by) {
    auto& balance = balances_[std::to_underlying(which)];
    balance = balance + by;
    if (which == fund::cash || which == fund::held) {
      auto& user = users_[moved.user];
      auto& own = which == fund::cash ? user.cash : user.held;
      own = own + by;
    }
  };
  change(moved.from, fine_units{} - moved.amount);
  change(moved.to, moved.amount);
}

void purse::note_overdraft(account_id user) {
  if (auto const own = of(user); count(own.cash) < -count(own.credit)) overdrawn_.insert(user);
}

funds purse::of(account_id user) const {
  auto const found = users_.find(user);
  return found == users_.end() ? funds{} : found->second;
}

void purse::restore(account_id user, funds const& own) {
  users_[user] = own;
  note_overdraft(user);
}

void purse::restore(fund which, fine_units amount) {
  balances_[std::to_underlying(which)] = amount;
}

}  // namespace chepiao::agency
