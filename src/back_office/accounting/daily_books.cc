#include "back_office/accounting/daily_books.h"

#include <map>
#include <utility>

#include <fmt/format.h>

#include "platform/db/values.h"

namespace chepiao::accounting {
namespace {

currency currency_at(sql::statement const& row, int column) {
  auto out = currency{};
  row.text(column).copy(out.code.data(), out.code.size());
  return out;
}

std::string method_condition(std::vector<payment_method> const& methods) {
  if (methods.empty()) return fmt::format("<> {}", std::to_underlying(payment_method::sandbox));
  auto list = std::string{};
  for (auto const each : methods) {
    list += fmt::format("{}{}", list.empty() ? "" : ", ", std::to_underlying(each));
  }
  return "IN (" + list + ")";
}

}  // namespace

std::vector<tax_day> read_tax_days(sql::connection& db,
                                   service_day from,
                                   service_day until,
                                   std::vector<payment_method> const& methods) {
  auto row = db.prepare(
      "SELECT day, country, permille, sum(base), sum(tax), earlier, currency FROM book_tax_days "
      "WHERE day BETWEEN ? AND ? AND method " +
      method_condition(methods) + " GROUP BY 1, 7, 2, 3, 6 ORDER BY 1, 7, 2, 3, 6");
  auto out = std::vector<tax_day>{};
  for (fill(row, from.days, until.days); row.step();) {
    auto each = tax_day{.money = currency_at(row, 6)};
    auto is_earlier = false;
    read_row(row, each.day.days, each.sum.rate.country, each.sum.rate.permille, each.sum.base,
             each.sum.tax, is_earlier);
    if (is_earlier) {
      auto const once = tax_line_of(each.sum.rate, each.sum.gross());
      each.rounding = once.tax - each.sum.tax;
      each.sum = once;
    }
    out.push_back(std::move(each));
  }
  return out;
}

std::set<tax_rate> recorded_tax_rates(sql::connection& db) {
  auto row = db.prepare("SELECT DISTINCT country, permille FROM book_tax_days WHERE country <> ''");
  auto out = std::set<tax_rate>{};
  for (auto rate = tax_rate{}; row.step(); out.insert(rate)) {
    read_row(row, rate.country, rate.permille);
  }
  return out;
}

std::vector<accounting_entry> day_end_entries(sql::connection& db, service_day day, instant at) {
  auto postings = std::map<std::pair<entry_kind, currency>, std::vector<posting>>{};
  auto row = db.prepare(
      "SELECT role, base, country, permille, currency FROM book_earnings "
      "WHERE day = ? AND base <> 0 ORDER BY currency, role, country, permille");
  for (fill(row, day.days); row.step();) {
    auto earned = posting{};
    read_row(row, earned.role, earned.amount, earned.rate.country, earned.rate.permille);
    auto& list = postings[{entry_kind::earned, currency_at(row, 4)}];
    list.push_back({deferred_role(earned.role), earned.amount, earned.rate});
    list.push_back({earned.role, minor_units{} - earned.amount, earned.rate});
  }
  for (auto const& each : read_tax_days(db, day, day)) {
    if (each.rounding == minor_units{}) continue;
    auto& list = postings[{entry_kind::rounding, each.money}];
    list.push_back({account_role::fares, each.rounding, each.sum.rate});
    list.push_back({account_role::tax, minor_units{} - each.rounding, each.sum.rate});
  }
  auto out = std::vector<accounting_entry>{};
  for (auto& [key, list] : postings) {
    out.push_back({.at = at,
                   .day = day,
                   .kind = key.first,
                   .money = key.second,
                   .postings = std::move(list)});
  }
  return out;
}

}  // namespace chepiao::accounting
