// The tenders report: what staff and payment providers took and paid out.
#include <map>
#include <string>
#include <utility>

#include "back_office/counter/cash_movements.h"
#include "back_office/counter/tenders.h"
#include "back_office/reports/group_names.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

struct tender_takings {
  std::int64_t taken = 0;
  std::int64_t voided = 0;
  std::int64_t paid_out = 0;

  void add(sql::statement const& row) {
    taken += row.integer(1);
    voided += row.integer(2);
    paid_out += row.integer(3);
  }
  report_row cells() const { return {taken, voided, paid_out, taken - voided - paid_out}; }
};

report_label tender_label(counter_tender const& tender) {
  if (tender.code == kManualRefundsCode) {
    return label_of({kManualRefundsCode, "人工退款", "Manual refunds"});
  }
  return label_of({public_code(tender), tender_title(tender, true), tender_title(tender, false)});
}

}  // namespace

result<void> build_tenders(report_sources const& from, report_request const& request, report& out) {
  out.totals.fields = {fields::kTaken, fields::kVoided, fields::kPaidOut, fields::kTakings};
  out.series = period_table(out.totals.fields);
  auto total = tender_takings{};
  auto by_tender = std::map<std::string, tender_takings>{};
  auto row = from.db.prepare(
      "SELECT tender, sum(taken), sum(voided), sum(paid_out) FROM tender_quarters "
      "WHERE currency = ? AND begins_at >= ? AND begins_at < ? GROUP BY tender");
  auto by_provider = std::map<std::size_t, tender_takings>{};
  auto online = from.db.prepare(
      "SELECT method, sum(taken), 0, sum(paid_out) FROM report_provider_days "
      "WHERE currency = ? AND day BETWEEN ? AND ? GROUP BY method");
  for (auto const period : periods_of(request.days, request.period)) {
    auto sum = tender_takings{};
    fill(row, out.money, from.schedule.day_start(period.from),
         from.schedule.day_start(period.until + 1));
    while (row.step()) {
      sum.add(row);
      total.add(row);
      by_tender[std::string{row.text(0)}].add(row);
    }
    row.reset();
    for (fill(online, out.money, period.from.days, period.until.days); online.step();) {
      sum.add(online);
      total.add(online);
      by_provider[value_at<std::size_t>(online, 0)].add(online);
    }
    online.reset();
    add_period_row(out.series, period, sum.cells());
  }
  out.totals.rows = {total.cells()};
  if (request.by == grouping::period) return set_page(out, out.series, request);

  auto table = report_table{.fields = out.totals.fields, .rows = {}};
  table.fields.insert(table.fields.begin(), fields::kTender);
  for (auto const& [code, sum] : by_tender) {
    auto& cells = table.rows.emplace_back(sum.cells());
    cells.insert(cells.begin(), tender_label(tender_taken_as(from.db, code)));
  }
  for (auto const& [method, sum] : by_provider) {
    auto& cells = table.rows.emplace_back(sum.cells());
    cells.insert(cells.begin(), label_of(kMethodNames.at(method)));
  }
  return set_page(out, std::move(table), request);
}

}  // namespace chepiao::reports
