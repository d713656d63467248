// The tax report: the tax that was recorded with the sales, less that of their refunds.

#include <map>
#include <utility>

#include "back_office/accounting/daily_books.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"

namespace chepiao::reports {
namespace {

struct taxed_sum {
  std::int64_t net = 0;
  std::int64_t tax = 0;

  void add(taxed_sum const& more) {
    net += more.net;
    tax += more.tax;
  }
  report_row cells() const { return {net + tax, net, tax}; }
};

}  // namespace

result<void> build_tax(report_sources const& from, report_request const& request, report& out) {
  auto const periods = periods_of(request.days, request.period);
  auto by_rate = std::vector<std::map<tax_rate, taxed_sum>>(periods.size());
  for (auto const& each :
       accounting::read_tax_days(from.db, request.days.from, request.days.until, request.methods)) {
    if (each.money != out.money) continue;
    by_rate[period_index(periods, each.day)][each.sum.rate].add(
        {count(each.sum.base), count(each.sum.tax)});
  }
  using namespace fields;
  out.totals.fields = {kIncome, kNet, kTax};
  out.series = period_table(out.totals.fields);
  auto table = period_table(std::array{kTaxRate, kIncome, kNet, kTax, kTaxCountry});
  auto total = taxed_sum{};
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    auto of_period = taxed_sum{};
    for (auto const& [rate, sum] : by_rate[i]) {
      auto cells = sum.cells();
      cells.insert(cells.begin(), std::int64_t{rate.permille});
      cells.emplace_back(rate.country);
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
