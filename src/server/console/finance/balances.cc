#include <fmt/format.h>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "back_office/counter/agency_fares.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/test_money_sums.h"
#include "contract/finance.h"
#include "platform/base/await_result.h"
#include "retail/payment/payment_counter.h"
#include "server/common/ledger_names.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/endpoints.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/paging.h"

namespace chepiao::api::console {
namespace {

constexpr auto kLastLedgerDay = service_day{std::numeric_limits<std::int32_t>::max() / 2};

// Not an account of the ledger: the part of `counter` that agencies and resellers were charged.
constexpr auto kAgencyFundsAccount = static_cast<std::uint8_t>(kLedgerAccountNames.size());

result<account_id> balance_owner(request_context const& c) {
  auto const found = c.accounts.account_named(c.path());
  if (!found) return refuse(refusal_code::unknown_account);
  return *found;
}

result<minor_units> fetch_balance(request_context const& c, account_id owner) {
  return await_result<minor_units>(
      [&](auto done) { c.sales.find_balance(owner, std::move(done)); });
}

result<contract::Balance> get_any_balance(request_context const& c) {
  auto const owner = TRY(balance_owner(c));
  auto const balance = TRY(fetch_balance(c, owner));
  return contract::Balance{contract::money(balance, c.schedule.money)};
}

// Its pool has one thread, so no other such request comes between the read and the change.
result<contract::Balance> set_balance(request_context const& c,
                                      contract::SetBalanceBody const& body) {
  auto const owner = TRY(balance_owner(c));
  if (owner == c.caller) return refuse(refusal_code::not_allowed, "name");
  auto const current = TRY(fetch_balance(c, owner));
  auto const wanted = minor_units{std::int64_t{body.balance}};
  if (current != wanted) {  // a repeated request succeeds
    if (count(current) != body.was) return refuse(refusal_code::quote_outdated, "was");
    auto const change =
        change_balance{.account = owner, .amount = wanted - current, .staff = c.caller};
    auto const submit = [&] {
      return await_result<void>(
          [&](auto done) { c.sales.submit_operation(change, std::move(done)); });
    };
    // What leaves a balance is paid out in cash. The engine has no key by which to know a repeat.
    auto const is_raise = wanted > current;
    TRY(within_limit(c,
                     {.kind = is_raise ? limit_kind::goodwill : limit_kind::cash_transfer,
                      .amount = is_raise ? wanted - current : current - wanted,
                      .beneficiary = owner,
                      .repeatable_for = milliseconds{0}},
                     submit));
  }
  return contract::Balance{contract::money(wanted, c.schedule.money)};
}

minor_units ledger_change(day_closed::line const& line, day_closed const& previous) {
  for (auto const& each : previous.balances) {
    if (each.money == line.money && each.account == line.account)
      return line.balance - each.balance;
  }
  return line.balance;
}

void split_off_agency_funds(sql::connection& sums, day_closed& closed, day_closed const& previous) {
  auto lines = std::vector<day_closed::line>{};
  for (auto const& line : closed.balances) {
    lines.push_back(line);
    if (kLedgerAccountNames.at(line.account) != "counter") continue;
    auto funds = line;
    funds.account = kAgencyFundsAccount;
    funds.balance = minor_units{} - agency_fares_until(sums, line.money, closed.day);
    lines.back().balance = line.balance - funds.balance;
    if (funds.balance != minor_units{} || ledger_change(funds, previous) != minor_units{}) {
      lines.push_back(funds);
    }
  }
  closed.balances = std::move(lines);
}

// `days` are latest first.
result<void> regroup_balances(request_context const& c,
                              std::vector<day_closed>& days,
                              bool splits_agency_funds) {
  if (!c.sums.catch_up()) return refuse(c.sums.reason_for_lag());
  c.sums.read([&](sql::connection& db) {
    auto previous = day_closed{};
    for (auto& each : std::views::reverse(days)) {
      reports::set_test_money_apart(db, each);
      if (splits_agency_funds) split_off_agency_funds(db, each, previous);
      previous = each;
    }
  });
  return {};
}

std::string_view ledger_line_name(day_closed::line const& line) {
  return line.account == kAgencyFundsAccount ? "agency_funds"
                                             : kLedgerAccountNames.at(line.account);
}

result<contract::ClosedDays> list_closed_days(request_context const& c,
                                              contract::ClosedDaysQuery const& query) {
  TRY(order_history(c).catch_up_to_show());
  auto found = c.orders.closed_days(query.cursor.value_or(kLastLedgerDay),
                                    query.limit.as<std::size_t>() + 1);
  // A staging server sets no test money apart, so it need not wait for the reports.
  if (query.agency_funds || c.payments.is_for_testers(payment_method::sandbox)) {
    TRY(regroup_balances(c, found, query.agency_funds));
  }
  auto const convert = [&](day_closed const& closed) {
    auto out = contract::ClosedDaysDaysItem{.day = closed.day, .books = {}};
    for (auto const& line : closed.balances) {
      // Latest first, so the next row is the previous day.
      auto const change =
          &closed == &found.back() ? line.balance : ledger_change(line, *(&closed + 1));
      out.books.push_back({.account = ledger_line_name(line),
                           .balance = contract::money(line.balance, line.money),
                           .change = contract::money(change, line.money)});
    }
    return out;
  };
  auto page = paginate(found, {query.limit}, convert,
                       [](day_closed const& last) { return to_text(last.day); });
  return contract::ClosedDays{.days = std::move(page.items), .next_cursor = page.next};
}

// In minor units: a spreadsheet would need to know the currency to read "-553.50".
result<http::response> export_closed_days(request_context const& c,
                                          contract::ClosedDaysQuery const& query) {
  auto const page = TRY(list_closed_days(c, query));
  auto csv = std::string{"day,currency,account,balance_minor_units,change_minor_units\r\n"};
  for (auto const& closed : page.days) {
    for (auto const& line : closed.books) {
      csv += fmt::format("{},{},{},{},{}\r\n", to_text(closed.day),
                         std::string_view{line.balance.currency}, std::string_view{line.account},
                         std::int64_t{line.balance.amount}, std::int64_t{line.change.amount});
    }
  }
  auto out = private_json(200, std::move(csv));
  out.content_type = "text/csv; charset=utf-8";
  if (page.next_cursor) out.headers.emplace_back("Next-Cursor", *page.next_cursor);
  return out;
}

}  // namespace

void add_balance_endpoints(endpoint_table& table) {
  table.add<op::getAnyBalance>(get_any_balance);
  table.add<op::setBalance>(set_balance);
  table.add<op::getClosedDays>(list_closed_days);
  table.add<op::getClosedDaysCsv>(export_closed_days);
}

}  // namespace chepiao::api::console
