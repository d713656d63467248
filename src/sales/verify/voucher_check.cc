#include "sales/verify/voucher_check.h"

#include <algorithm>
#include <string>

namespace chepiao {

void add_funding(order_funding& to, funding_part part) {
  if (part.left <= 0) {
    return;
  }
  if (!to.empty() && to.back().voucher == part.voucher) {
    to.back().left += part.left;
  } else {
    to.push_back(part);
  }
}

order_funding take_funding(order_funding& from, std::int64_t amount) {
  auto taken = order_funding{};
  while (amount > 0 && !from.empty()) {
    auto& newest = from.back();
    auto const part = std::min(amount, newest.left);
    taken.push_back({newest.voucher, part});
    amount -= part;
    newest.left -= part;
    if (newest.left == 0) {
      from.pop_back();
    }
  }
  return taken;
}

void voucher_check::credit(voucher_id voucher, std::int64_t amount) {
  outstanding_ += amount;
  auto& balance = balances_[voucher];
  balance += amount;
  if (balance == 0) {
    balances_.erase(voucher);
  }
}

// Findings do not name the voucher: its id is half of its code.
void voucher_check::debit(voucher_id voucher, std::int64_t amount, findings& out) {
  auto const found = balances_.find(voucher);
  auto const balance = found == balances_.end() ? 0 : found->second;
  out.demand(amount <= balance, "voucher_overspent",
             [&] { return std::to_string(amount) + " of " + std::to_string(balance); });
  credit(voucher, -amount);
}

void voucher_check::pay_back(order_funding& from, std::int64_t amount) {
  for (auto const& part : take_funding(from, amount)) {
    if (part.voucher != voucher_id{}) {
      credit(part.voucher, part.left);
    }
  }
}

void voucher_check::adjusted(voucher_adjusted const& e, findings& out) {
  auto const amount = count(e.amount);
  out.demand((e.is_final ? amount <= 0 : amount != 0) && e.voucher != voucher_id{},
             "voucher_malformed", "");
  if (e.is_final) void_.insert(e.voucher);
  out.demand(!e.is_opening || amount > 0, "voucher_malformed", "");
  goodwill_ += e.is_opening ? 0 : amount;
  if (amount > 0) {
    credit(e.voucher, amount);
  } else {
    debit(e.voucher, -amount, out);
  }
}

void voucher_check::closed(day_closed const& e, findings& out) const {
  constexpr auto kVouchersAccount = 11;
  constexpr auto kGoodwillAccount = 12;
  auto const balance_of = [&](int account) {
    auto sum = std::int64_t{0};
    for (auto const& line : e.balances) {
      sum += line.account == account ? count(line.balance) : 0;
    }
    return sum;
  };
  out.demand(balance_of(kVouchersAccount) == outstanding_, "vouchers_differ_from_the_books",
             to_text(e.day));
  out.demand(balance_of(kGoodwillAccount) == -goodwill_, "goodwill_differs_from_the_books",
             to_text(e.day));
}

}  // namespace chepiao
