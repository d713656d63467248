#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "back_office/accounting/daily_books.h"
#include "back_office/accounting/entry_log.h"
#include "back_office/reports/dashboard_sums.h"
#include "sales/booking/money/ledger.h"
#include "test/back_office/reports/reported_history.h"

namespace chepiao::test {

// A comparison of all reports with the balances that a history's days close with.
class ledger_comparison {
 public:
  // `sums` has followed the history, which lies within `days` and ends with all its days closed.
  ledger_comparison(reported_history& sums,
                    std::span<record const> history,
                    reports::day_range days)
      : sums_{sums}, days_{days} {
    for (auto const& entry : history) {
      for (auto const& each : entry.events) {
        if (auto const* const books = std::get_if<day_closed>(&each)) {
          compare_day(*books);
          last_ = *books;
        }
      }
    }
    compare_groupings();
    compare_other_reports();
    compare_postings();
  }

  // One line for each figure that differs.
  std::string const& differences() const { return differences_; }

 private:
  using kind = reports::report_kind;

  static std::int64_t balance_of(day_closed const& books, ledger_account account) {
    auto const line =
        std::ranges::find(books.balances, std::to_underlying(account), &day_closed::line::account);
    return line == books.balances.end() ? 0 : count(line->balance);
  }

  void compare(std::string_view what, std::int64_t reported, std::int64_t expected) {
    if (reported != expected) {
      differences_ += fmt::format("{}: {} is {}, not {}\n", subject_, what, reported, expected);
    }
  }
  void compare(reports::report_table const& table, std::string_view field, std::int64_t expected) {
    compare(field, column_sum(table, field), expected);
  }

  void compare_day(day_closed const& books) {
    subject_ = to_text(books.day);
    auto const moved = [&](ledger_account account) {
      return balance_of(books, account) - balance_of(last_, account);
    };
    auto const totals = sums_.build(kind::revenue, {books.day, books.day}).totals;
    compare(totals, "revenue", moved(ledger_account::revenue));
    compare(totals, "fees", moved(ledger_account::fees));
    compare(totals, "reversals", -moved(ledger_account::reversals));
    auto const vouchers = sums_.build(kind::vouchers, {books.day, books.day}).totals;
    compare(vouchers, "outstanding", balance_of(books, ledger_account::vouchers));
    compare("voided less goodwill",
            column_sum(vouchers, "voided") - column_sum(vouchers, "goodwill"),
            moved(ledger_account::goodwill));
  }

  void compare_groupings() {
    using enum reports::period_length;
    auto const revenue = balance_of(last_, ledger_account::revenue);
    // Counted by another fold, from the tickets that are still valid.
    auto const tickets = column_sum(sums_.build(kind::segment_load, days_).totals, "tickets");
    for (auto const each : {kind::sales, kind::origin_destination, kind::products}) {
      for (auto const by : definition_of(each).groupings) {
        subject_ =
            fmt::format("{} by grouping {}", definition_of(each).name, std::to_underlying(by));
        for (auto const period : {day, week, month}) {
          auto const report =
              sums_.build({.kind = each, .days = days_, .period = period, .by = by});
          for (auto const* const table : {&report.totals, &report.series, &report.page}) {
            compare(*table, "revenue", revenue);
            if (table != &report.page || by != reports::grouping::product) {  // which has units
              compare(*table, "tickets", tickets);
            }
          }
        }
      }
    }
  }

  // Credits are positive, as in the ledger.
  std::map<accounting::account_role, std::int64_t> posted_balances() {
    auto out = std::map<accounting::account_role, std::int64_t>{};
    sums_.store->read([&](sql::connection& db) {
      for (auto day = days_.from; day <= days_.until; day = day + 1) {
        auto entries = accounting::day_end_entries(db, day, {});
        for (auto block = accounting::read_entry_block(db, day, 0); !block.entries.empty();
             block = accounting::read_entry_block(db, day, block.number)) {
          entries.insert(entries.end(), block.entries.begin(), block.entries.end());
        }
        for (auto const& entry : entries) {
          for (auto const& each : entry.postings) out[each.role] -= count(each.amount);
        }
      }
    });
    return out;
  }

  void compare_postings() {
    using role = accounting::account_role;
    subject_ = "postings";
    auto posted = posted_balances();
    compare("the uses of suspense", static_cast<std::int64_t>(posted.count(role::suspense)), 0);
    compare("balances", posted[role::customer_balances],
            balance_of(last_, ledger_account::balances));
    compare("refunds due", posted[role::refunds_due], balance_of(last_, ledger_account::payouts));
    compare("chargebacks", posted[role::chargebacks], balance_of(last_, ledger_account::reversals));
    compare("Stripe", posted[role::stripe], balance_of(last_, ledger_account::stripe));
    auto const tax = sums_.build(kind::tax, days_).totals;
    compare(tax, "tax", posted[role::tax]);
    compare(tax, "net",
            posted[role::deferred_fares] + posted[role::deferred_passes] + posted[role::fares] +
                posted[role::extras] + posted[role::passes] + posted[role::fees] +
                posted[role::compensation]);
  }

  void compare_other_reports() {
    subject_ = "all days";
    auto const revenue = balance_of(last_, ledger_account::revenue);
    compare(sums_.tax_with_tests(days_).page, "income",
            revenue + balance_of(last_, ledger_account::fees));
    auto const vouchers = sums_.build(kind::vouchers, days_).totals;
    compare(vouchers, "outstanding", balance_of(last_, ledger_account::vouchers));
    compare(sums_.build(kind::products, days_).page, "gift_cards",
            column_sum(vouchers, "gift_cards"));
    auto const waitlist = sums_.build(kind::unmet_demand, days_);
    for (auto const* const figure : {"unmet", "requested", "waiting"}) {
      compare(waitlist.page, figure, column_sum(waitlist.totals, figure));
    }
    compare(waitlist.totals, "waiting", 0);
    auto by_quarter = minor_units{};
    for (auto const& quarter : sums_.store->read([](sql::connection& db) {
           return reports::sales_by_quarter(db, {}, instant{}, instant::max());
         })) {
      by_quarter += quarter.sum.revenue;
    }
    compare("the dashboard's revenue", count(by_quarter), revenue);
  }

  reported_history& sums_;
  reports::day_range days_;
  day_closed last_{};
  std::string subject_;
  std::string differences_;
};

}  // namespace chepiao::test
