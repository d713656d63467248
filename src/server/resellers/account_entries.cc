#include "server/resellers/account_entries.h"

#include <cstdint>
#include <limits>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/reports/ledger_day.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/top_up_records.h"
#include "sales/event/billing_account.h"
#include "sales/read_model/order_store.h"
#include "server/endpoint/order_access.h"
#include "server/resellers/counter.h"

namespace chepiao::api::resellers {
namespace {

using accounting::account_role;
using accounting::entry_kind;

account_role role_of_payment(bureau::ledger_move const& move) {
  if (move.provider.empty()) return account_role::bank;
  if (move.provider == "stripe") return account_role::stripe;
  if (move.provider == "alipay") return account_role::alipay;
  return move.provider == "wechat_pay" ? account_role::wechat_pay : account_role::test_money;
}

bool is_in_sales_journal(request_context const& c, bureau::ledger_move const& move) {
  if (move.other != agency::fund::fares || move.staff != account_id{}) return false;
  if (!move.task) return true;
  auto const task = static_cast<std::uint32_t>(std::to_underlying(*move.task));
  return c.orders.order_of_payment(agency_payment(move.user, agency_payment_kind::task, task))
      .has_value();
}

std::pair<entry_kind, account_role> other_side_of(bureau::ledger_move const& move) {
  switch (move.other) {
    case agency::fund::paid_in:
      return {entry_kind::account_payment, role_of_payment(move)};
    case agency::fund::revenue:
      return {entry_kind::service_fee, account_role::service_fees};
    case agency::fund::commission:
      return {entry_kind::commission, account_role::commission};
    case agency::fund::fares:
    case agency::fund::adjusted:
    case agency::fund::cash:
    case agency::fund::held:
      break;
  }
  return {entry_kind::account_adjustment, account_role::adjustments};
}

// The sum of all balances, in steps of a minor unit. Fees have four decimals, and rounding each one
// would let `receivables` drift away from the ledger.
class rounded_balance {
 public:
  rounded_balance(agency::fine_units opening, currency money)
      : step_{count(bureau::fine_units_of(minor_units{1}, money))},
        rest_{count(opening) + step_ / 2} {
    add({});
  }

  // Returns by how much the rounded sum has changed.
  minor_units add(agency::fine_units amount) {
    rest_ += count(amount);
    auto const whole = rest_ / step_ - (rest_ % step_ < 0 ? 1 : 0);
    rest_ -= whole * step_;
    return minor_units{whole};
  }

 private:
  std::int64_t step_;
  std::int64_t rest_;
};

}  // namespace

std::string account_party(account_id id) {
  return is_billing_account(id) ? std::to_string(billing_number_of(id))
                                : fmt::format("{:016x}", std::to_underlying(id));
}

result<void> visit_account_entries(request_context const& c,
                                   instant begin,
                                   instant end,
                                   std::function<void(accounting::accounting_entry)> const& visit) {
  if (c.agencies == nullptr) return {};
  catch_up_funds(c);
  TRY(order_history(c).catch_up_to_show());
  auto const& ledger = c.agencies->tasks.money();
  auto const first_day = reports::ledger_day_of(begin);
  auto const days = ledger.days({}, first_day, std::numeric_limits<std::int32_t>::max());
  if (days.empty()) return {};
  auto const money = agency::ledger_currency(*c.agencies);
  auto balance = rounded_balance{days.front().opening, money};
  ledger.visit_moves(reports::ledger_day_begin(first_day), end, [&](auto const& move) {
    auto const amount = balance.add(move.amount);
    if (move.at < begin || amount == minor_units{} || is_in_sales_journal(c, move)) return;
    auto const [kind, role] = other_side_of(move);
    visit({.at = move.at,
           .kind = kind,
           .money = money,
           .reference = move.task ? fmt::format("task {}", std::to_underlying(*move.task)) : "",
           .party = move.user,
           .postings = {{role, amount}, {account_role::receivables, minor_units{} - amount}}});
  });
  return {};
}

}  // namespace chepiao::api::resellers
