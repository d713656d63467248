#include "agency/reports/monthly_statement.h"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <utility>

#include "agency/reports/ledger_day.h"
#include "platform/base/enum_table.h"

namespace chepiao::reports {
namespace {

constexpr auto kStatementLinesMax = std::size_t{500'000};
constexpr auto kStatementReadsMax = 5;
constexpr auto kFineDigits = 4;

statement_item item_of(agency::change_funds::reason why) {
  using enum agency::change_funds::reason;
  switch (why) {
    case sale:
      return statement_item::sales;
    case fare_refund:
      return statement_item::refunds;
    case commission:
      return statement_item::commission;
    case recharge:
      return statement_item::payments;
    case deduction:
    case refund:
    case correction:
      break;
  }
  return statement_item::other;
}

// Whole days of the ledger, which may begin at another hour than the month does.
struct ledger_days {
  agency::fine_units opening{};
  std::map<std::int32_t, agency::fine_units> changes{};
  friend bool operator==(ledger_days const&, ledger_days const&) = default;
};

ledger_days read_ledger_days(bureau::money_desk const& desk,
                             account_id user,
                             std::int32_t first,
                             std::int32_t last) {
  auto const funds = desk.balance(user);
  auto const days = desk.days(user, first, std::numeric_limits<std::int32_t>::max());
  auto out = ledger_days{.opening = days.empty() ? funds.cash + funds.held : days.front().opening};
  for (auto const& each : days) {
    if (each.day <= last) out.changes[each.day] = each.credits - each.debits;
  }
  return out;
}

// Oldest first.
result<std::vector<statement_line>> read_funds_lines(bureau::money_desk const& desk,
                                                     bureau::funds_filter const& filter) {
  auto out = std::vector<statement_line>{};
  for (auto at = bureau::page_place{.limit = bureau::kPageMax};;) {
    auto page = desk.changes(filter, at);
    for (auto& each : page.rows) {
      out.push_back({each.at, item_of(each.why), std::move(each.remark), each.amount});
    }
    if (out.size() > kStatementLinesMax) return refuse(refusal_code::invalid_field, "month");
    if (page.next == 0) break;
    at.before = page.next;
  }
  std::ranges::reverse(out);
  return out;
}

// What a day's changes of funds do not explain is from tasks. It is dated at the day's end, when it
// is final.
void add_task_lines(ledger_days days, std::vector<statement_line>& lines) {
  for (auto const& each : lines) {
    auto& rest = days.changes[ledger_day_of(each.at)];
    rest = rest - each.amount;
  }
  for (auto const& [day, rest] : days.changes) {
    if (rest == agency::fine_units{}) continue;
    lines.push_back({.at = ledger_day_begin(day + 1) - milliseconds{1},
                     .item = statement_item::other,
                     .amount = rest});
  }
  std::ranges::stable_sort(lines, {}, &statement_line::at);
}

std::string item_title(statement_item item, wording const& w) {
  switch (item) {
    case statement_item::sales:
      return w.in("售票", "Sales");
    case statement_item::refunds:
      return w.in("退票", "Refunds");
    case statement_item::commission:
      return w.in("佣金", "Commission");
    case statement_item::payments:
      return w.in("付款", "Payments");
    case statement_item::other:
      break;
  }
  return w.in("其他", "Other");
}

// The fine units in the last digit that is shown. Only tasks' fees need more than the currency has.
std::pair<std::int64_t, int> shown_precision(monthly_statement const& of, int digits) {
  auto step = std::int64_t{1};
  for (auto i = digits; i < kFineDigits; ++i) step *= 10;
  auto const is_whole = [step](agency::fine_units amount) { return count(amount) % step == 0; };
  return is_whole(of.opening) && std::ranges::all_of(of.lines, is_whole, &statement_line::amount)
             ? std::pair{step, digits}
             : std::pair{std::int64_t{1}, kFineDigits};
}

}  // namespace

agency::fine_units monthly_statement::total(statement_item item) const {
  auto sum = agency::fine_units{};
  for (auto const& each : lines) {
    if (each.item == item) sum = sum + each.amount;
  }
  return sum;
}

agency::fine_units monthly_statement::closing() const {
  auto sum = opening;
  for (auto const& each : lines) sum = sum + each.amount;
  return sum;
}

result<monthly_statement> read_monthly_statement(bureau::money_desk const& desk,
                                                 account_id user,
                                                 instant begin,
                                                 instant end) {
  auto const first = ledger_day_of(begin);
  auto const last = ledger_day_of(end - milliseconds{1});
  for (auto i = 0; i < kStatementReadsMax; ++i) {
    auto const days = read_ledger_days(desk, user, first, last);
    auto lines = TRY(read_funds_lines(
        desk,
        {.users = {user}, .from = ledger_day_begin(first), .until = ledger_day_begin(last + 1)}));
    if (days != read_ledger_days(desk, user, first, last)) continue;  // a sale came in between
    add_task_lines(days, lines);
    auto out = monthly_statement{.opening = days.opening};
    for (auto& each : lines) {
      if (each.at < begin) {
        out.opening = out.opening + each.amount;
      } else if (each.at < end) {
        out.lines.push_back(std::move(each));
      }
    }
    return out;
  }
  return refuse(refusal_code::overloaded);
}

sheets::table monthly_statement_table(monthly_statement of, wording const& w, int currency_digits) {
  auto const precision = shown_precision(of, currency_digits);
  auto const shown = [step = precision.first](agency::fine_units amount) {
    return sheets::cell{count(amount) / step};
  };
  auto const rows = std::make_shared<std::vector<sheets::row>>();
  rows->push_back({{}, w.in("期初余额", "Opening balance"), {}, {}, shown(of.opening)});
  for (auto const item : kEnumValues<statement_item>) {
    rows->push_back(
        {{}, item_title(item, w), w.in("本月合计", "Total"), shown(of.total(item)), {}});
  }
  rows->push_back({{}, w.in("期末余额", "Closing balance"), {}, {}, shown(of.closing())});
  auto balance = of.opening;
  for (auto& each : of.lines) {
    balance = balance + each.amount;
    rows->push_back({each.at, item_title(each.item, w), std::move(each.reference),
                     shown(each.amount), shown(balance)});
  }
  auto const digits = static_cast<std::uint8_t>(precision.second);
  return {
      .columns = {{.name = w.in("时间", "Time"), .is = sheets::kind::time},
                  {.name = w.in("项目", "Item")},
                  {.name = w.in("预订号或备注", "Booking or note")},
                  {.name = w.in("金额", "Amount"), .is = sheets::kind::money, .decimals = digits},
                  {.name = w.in("余额", "Balance"), .is = sheets::kind::money, .decimals = digits}},
      .next =
          [rows, at = std::size_t{0}](sheets::row& out) mutable {
            if (at == rows->size()) return false;
            out = std::move((*rows)[at++]);
            return true;
          },
      .utc_offset = w.utc_offset,
      .speaks = w.speaks};
}

}  // namespace chepiao::reports
