#include "agency/reports/money.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "agency/reports/entry_pages.h"
#include "agency/reports/page_walk.h"
#include "agency/reports/period.h"
#include "agency/reports/words.h"

namespace chepiao::reports {
namespace {

using agency::fund;
using sheets::kind;

bool is_users(fund f) {
  return f == fund::cash || f == fund::held;
}

// What it changed in all that the user has.
std::int64_t change_of(bureau::entry_row const& e) {
  auto const amount = agency::count(e.amount);
  return (is_users(e.to) ? amount : 0) - (is_users(e.from) ? amount : 0);
}

std::string name_of(bureau::entry_row const& e, wording const& w) {
  auto const is_coming = is_users(e.to);
  switch (is_coming ? e.from : e.to) {
    case fund::paid_in:
      return is_coming ? w.in("充值", "Recharge") : w.in("充值冲回", "Recharge taken back");
    case fund::revenue:
      return is_coming ? w.in("退款", "Refund") : w.in("服务费", "Fee");
    case fund::fares:
      return is_coming ? w.in("退票款", "Fare refund") : w.in("票款", "Fare");
    case fund::adjusted:
      return is_coming ? w.in("更正", "Correction") : w.in("扣款", "Deduction");
    case fund::commission:
      return is_coming ? w.in("佣金", "Commission") : w.in("佣金冲回", "Commission taken back");
    case fund::cash:
    case fund::held:
      break;
  }
  return {};
}

// What the user had when the day began. Days are in the books when something happened on them.
std::int64_t opening_of(bureau::money_desk const& desk, account_id user, days const& wanted) {
  constexpr auto kDaysAtOnce = 1000;  // as many as the desk tells
  auto const within = desk.days(user, wanted.first.days, wanted.last.days);
  if (!within.empty()) {
    return agency::count(within.front().opening);
  }
  for (auto end = wanted.first.days; end > 0; end -= kDaysAtOnce) {
    auto const earlier = desk.days(user, std::max(0, end - kDaysAtOnce), end - 1);
    if (!earlier.empty()) {
      return agency::count(earlier.back().closing);
    }
  }
  return 0;
}

class statement_lines {
 public:
  statement_lines(bureau::money_desk const& desk, account_id user, days wanted, wording words)
      : desk_{&desk},
        user_{user},
        wanted_{wanted},
        words_{std::move(words)},
        entries_{desk, user, begin_of(wanted.first, words_.utc_offset),
                 begin_of(wanted.last + 1, words_.utc_offset)} {}

  bool operator()(sheets::row& out) {
    if (!balance_) {
      balance_ = opening_of(*desk_, user_, wanted_);
      out = {begin_of(wanted_.first, words_.utc_offset),
             words_.in("期初余额", "Opening balance"),
             {},
             {},
             {},
             *balance_};
      return true;
    }
    while (auto const* const entry = entries_.next()) {
      if (auto const change = change_of(*entry); change != 0) {
        *balance_ += change;
        out = {entry->at,
               name_of(*entry, words_),
               task_cell(entry->task),
               change > 0 ? sheets::cell{change} : sheets::cell{},
               change < 0 ? sheets::cell{-change} : sheets::cell{},
               *balance_};
        return true;
      }
    }
    return false;
  }

 private:
  bureau::money_desk const* desk_;
  account_id user_;
  days wanted_;
  wording words_;
  entry_pages entries_;
  std::optional<std::int64_t> balance_{};
};

std::string name_of(agency::change_funds::reason why, wording const& w) {
  using enum agency::change_funds::reason;
  switch (why) {
    case recharge:
      return w.in("充值", "Recharge");
    case deduction:
      return w.in("扣款", "Deduction");
    case refund:
      return w.in("退款", "Refund");
    case correction:
      return w.in("更正", "Correction");
    case fare_refund:
      return w.in("退票款", "Fare refund");
    case sale:
      return w.in("售票", "Sale");
    case commission:
      return w.in("佣金", "Commission");
  }
  return {};
}

}  // namespace

sheets::table statement(bureau::money_desk const& desk,
                        account_id user,
                        days wanted,
                        wording const& w) {
  return {.title = w.in("对账单", "Statement") + " · " + w.username(user),
          .period = text_of(wanted),
          .columns =
              {{.name = w.in("时间", "Time"), .is = kind::time},
               {.name = w.in("事项", "What"), .width = 20},
               {.name = w.in("任务", "Task"), .width = 12},
               {.name = w.in("收入", "In"), .is = kind::money, .decimals = 4, .is_summed = true},
               {.name = w.in("支出", "Out"), .is = kind::money, .decimals = 4, .is_summed = true},
               {.name = w.in("余额", "Balance"), .is = kind::money, .decimals = 4}},
          .next = statement_lines{desk, user, wanted, w},
          .utc_offset = w.utc_offset,
          .speaks = w.speaks};
}

sheets::table funds_changes(bureau::money_desk const& desk,
                            bureau::funds_filter const& wanted,
                            wording const& w) {
  auto walk = page_walk<bureau::funds_row>{
      [&desk, wanted](bureau::page_place at) { return desk.changes(wanted, at); }};
  return {.title = w.in("充值与扣款", "Recharges and deductions"),
          .period = period_text(wanted.from, wanted.until, w.utc_offset),
          .columns = {{.name = w.in("编号", "Number"), .width = 10},
                      {.name = w.in("时间", "Time"), .is = kind::time},
                      {.name = w.in("用户", "User")},
                      {.name = w.in("类型", "Kind"), .width = 12},
                      {.name = w.in("金额", "Amount"),
                       .is = kind::money,
                       .decimals = 4,
                       .is_summed = true},
                      {.name = w.in("操作人", "Staff")},
                      {.name = w.in("任务", "Task"), .width = 12},
                      {.name = w.in("备注", "Remark"), .width = 36}},
          .next =
              [walk = std::move(walk), w](sheets::row& out) mutable {
                auto const* const each = walk.next();
                if (each == nullptr) {
                  return false;
                }
                out = {std::to_string(each->id),    each->at,
                       w.username(each->user),      name_of(each->why, w),
                       agency::count(each->amount), w.username(each->staff),
                       task_cell(each->task),       each->remark};
                return true;
              },
          .utc_offset = w.utc_offset,
          .speaks = w.speaks};
}

sheets::table with_currency(sheets::table table,
                            currency money,
                            std::string column_name,
                            wording const& w) {
  table.period += table.period.empty() ? "" : " · ";
  table.period += money.text();
  if (w.has_codes) {
    table.columns.push_back({.name = std::move(column_name), .width = 9});
    table.next = [next = std::move(table.next), money](sheets::row& out) {
      if (!next(out)) return false;
      out.emplace_back(std::string{money.text()});
      return true;
    };
  }
  return table;
}

}  // namespace chepiao::reports
