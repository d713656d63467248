// The tax report: the tax that income contains, by the rates of the invoice terms.

#include <cstdlib>
#include <map>
#include <utility>

#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"
#include "retail/documents/paper_invoice.h"

namespace chepiao::reports {
namespace {

struct taxed_sum {
  std::int64_t income = 0;
  std::int64_t net = 0;

  void add(taxed_sum const& more) {
    income += more.income;
    net += more.net;
  }
  report_row cells() const { return {income, net, income - net}; }
};

// Rounded as on an invoice or, if it is negative, on a credit note.
taxed_sum with_net(std::int64_t income, std::int32_t permille) {
  auto invoice =
      paper_invoice{.tax_permille = permille, .lines = {{.gross = minor_units{std::abs(income)}}}};
  take_tax_out(invoice);
  return {income, income < 0 ? -count(invoice.net()) : count(invoice.net())};
}

// Income by day and tax rate.
std::map<std::pair<service_day, std::int32_t>, std::int64_t> taxable_income(
    report_sources const& from, report_request const& request, currency money) {
  auto row = from.db.prepare(
      "SELECT day, sold_on, product, sum(income) FROM taxable_days WHERE currency = ? "
      "AND day BETWEEN ? AND ?" +
      sql_filter("method", request.methods) + " GROUP BY 1, 2, 3");
  auto out = std::map<std::pair<service_day, std::int32_t>, std::int64_t>{};
  for (fill(row, money, request.days.from.days, request.days.until.days); row.step();) {
    auto day = service_day{};
    auto sold_on = service_day{};
    read_row(row, day.days, sold_on.days);
    out[{day, from.invoicing.permille_on(to_text(sold_on), row.text(2))}] += row.integer(3);
  }
  return out;
}

}  // namespace

// Each day is rounded by itself, so that the totals are the same for every period length.
result<void> build_tax(report_sources const& from, report_request const& request, report& out) {
  auto const periods = periods_of(request.days, request.period);
  auto by_rate = std::vector<std::map<std::int32_t, taxed_sum>>(periods.size());
  for (auto const& [key, income] : taxable_income(from, request, out.money)) {
    by_rate[period_index(periods, key.first)][key.second].add(with_net(income, key.second));
  }
  using namespace fields;
  out.totals.fields = {kIncome, kNet, kTax};
  out.series = period_table(out.totals.fields);
  auto table = period_table(std::array{kTaxRate, kIncome, kNet, kTax});
  auto total = taxed_sum{};
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    auto of_period = taxed_sum{};
    for (auto const& [permille, sum] : by_rate[i]) {
      auto cells = sum.cells();
      cells.insert(cells.begin(), std::int64_t{permille});
      add_period_row(table, periods[i], cells);
      of_period.add(sum);
    }
    add_period_row(out.series, periods[i], of_period.cells());
    total.add(of_period);
  }
  out.totals.rows = {total.cells()};
  return set_page(out, std::move(table), request);
}

}  // namespace chepiao::reports
