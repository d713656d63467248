#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/breakdown_cache.h"
#include "back_office/reports/group_names.h"
#include "back_office/reports/report.h"
#include "back_office/reports/staff_sources.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/db/sql.h"

// The builders of the reports, and what they share. A builder fills in the tables of `out`, whose
// currency is set. Refusals: invalid_field (sort), unknown_departure.

namespace chepiao::reports {

struct report_sources {
  sql::connection& db;     // in a read transaction of the sums
  reporting_store& board;  // has the departures
  timetable const& schedule;
  breakdown_cache& breakdowns;
  staff_sources staff;
};

// Sales, revenue, refunds and channels.
result<void> build_amounts(report_sources const&, report_request const&, report& out);
// Origin and destination, and sales by train.
result<void> build_sales_ranking(report_sources const&, report_request const&, report& out);
result<void> build_line_sales(report_sources const&, report_request const&, report&);
result<void> build_unmet_demand(report_sources const&, report_request const&, report& out);
result<void> build_load(report_sources const&, report_request const&, report& out);
result<void> build_tax(report_sources const&, report_request const&, report& out);
result<void> build_products(report_sources const&, report_request const&, report& out);
result<void> build_tenders(report_sources const&, report_request const&, report& out);
result<void> build_staff(report_sources const&, report_request const&, report& out);
result<void> build_vouchers(report_sources const&, report_request const&, report& out);

// The totals and the series of build_amounts().
void set_amount_sums(report_sources const&, report_request const&, report& out);

struct sort_key {
  std::size_t index = 0;
  bool descending = false;
};
// `otherwise` applies if the request has no sort.
result<sort_key> sort_key_in(std::span<report_field const> sortable,
                             report_request const&,
                             std::string_view otherwise);

// Sorts a whole table, and makes the requested part of it the page. Without any sort, the rows keep
// their order.
result<void> set_page(report& out,
                      report_table,
                      report_request const&,
                      std::string_view otherwise = {});

// A table whose rows begin with the first and the last day of a period.
report_table period_table(std::span<report_field const> figures);
void add_period_row(report_table&, day_range, report_row const& figures);

report_label label_of(group_name const&);
report_label station_label(timetable const&, station_id);
report_label class_label(timetable const&, int place_class);

// " AND column IN (1, 2)"; empty for no values.
template <typename Enum>
std::string sql_filter(std::string_view column, std::vector<Enum> const& values) {
  auto list = std::string{};
  for (auto const value : values) {
    list += (list.empty() ? "" : ", ") + std::to_string(static_cast<int>(value));
  }
  return list.empty() ? list : " AND " + std::string{column} + " IN (" + list + ")";
}

}  // namespace chepiao::reports
