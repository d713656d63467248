#include "back_office/reports/test_money_sums.h"

#include <algorithm>
#include <set>
#include <utility>

#include "platform/db/values.h"

namespace chepiao::reports {

void set_test_money_apart(sql::connection& sums, day_closed& closed) {
  // A closed day has no line for an account that was never used.
  auto const add = [&](currency money, std::uint8_t account, minor_units amount) {
    auto const line = std::ranges::find_if(closed.balances, [&](day_closed::line const& each) {
      return each.money == money && each.account == account;
    });
    if (line != closed.balances.end()) {
      line->balance += amount;
    } else if (amount != minor_units{}) {
      closed.balances.push_back({.money = money, .account = account, .balance = amount});
    }
  };
  auto currencies = std::set<currency>{};
  for (auto const& line : closed.balances) {
    currencies.insert(line.money);
  }
  auto row = sums.prepare(
      "SELECT account, sum(amount) FROM test_money_days WHERE currency = ? AND day <= ? GROUP BY "
      "1");
  for (auto const money : currencies) {
    for (fill(row, money, closed.day.days); row.step();) {
      auto const amount = value_at<minor_units>(row, 1);
      add(money, value_at<std::uint8_t>(row, 0), minor_units{} - amount);
      add(money, std::to_underlying(ledger_account::sandbox), amount);
    }
    row.reset();
  }
}

}  // namespace chepiao::reports
