// The reports that are read from the table sales_days.

#include <functional>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "back_office/reports/day_amounts.h"
#include "back_office/reports/group_names.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

struct amount_figure {
  report_field field;
  std::function<std::int64_t(day_amounts const&)> value;
};

std::vector<amount_figure> amount_figures(report_request const& request) {
  using namespace fields;
  auto const tickets = amount_figure{kTickets, &day_amounts::tickets};
  auto const orders = amount_figure{kOrders, &day_amounts::orders};
  auto const refunded_tickets = amount_figure{kRefundedTickets, &day_amounts::refunded_tickets};
  auto const changed_tickets = amount_figure{kChangedTickets, &day_amounts::changed_tickets};
  auto const gross = amount_figure{kGross, &day_amounts::gross};
  auto const difference = amount_figure{kChangeDifference, &day_amounts::change_difference};
  auto const refunded = amount_figure{kRefunded, &day_amounts::refunded};
  auto const refund_fees = amount_figure{kRefundFees, &day_amounts::refund_fees};
  auto const change_fees = amount_figure{kChangeFees, &day_amounts::change_fees};
  auto const fees = amount_figure{kFees, &day_amounts::fees};
  auto const revenue = amount_figure{kRevenue, &day_amounts::revenue};
  auto const reversals = amount_figure{kReversals, &day_amounts::reversals};
  switch (request.kind) {
    case report_kind::revenue:
      return {gross,    difference,  refunded, refund_fees,
              revenue,  change_fees, fees,     {kIncome, &day_amounts::income},
              reversals};
    case report_kind::refunds:
      return {refunded_tickets,
              refunded,
              refund_fees,
              changed_tickets,
              change_fees,
              reversals,
              {kLatePayments, &day_amounts::late_payments}};
    case report_kind::channels:
      return {tickets, revenue, orders, gross, refunded, fees};
    case report_kind::origin_destination:
      return {tickets, refunded_tickets, revenue};
    default:
      return {tickets,
              revenue,
              orders,
              {kSoldTickets, &day_amounts::sold_tickets},
              refunded_tickets,
              changed_tickets,
              gross,
              refunded,
              fees,
              {kNetChangeTickets, &day_amounts::net_change_tickets}};
  }
}

report_row amount_cells(std::vector<amount_figure> const& figures, day_amounts const& amounts) {
  auto out = report_row{};
  for (auto const& figure : figures) {
    out.emplace_back(figure.value(amounts));
  }
  return out;
}

// The sums for each value of a key column.
std::map<int, day_amounts> amounts_by(sql::connection& db,
                                      std::string_view column,
                                      report_request const& request,
                                      currency money) {
  auto sql = fmt::format("SELECT {}", column);
  for (auto const& each : kAmountColumns) {
    sql += fmt::format(", sum({})", each.name);
  }
  sql +=
      " FROM sales_days WHERE day BETWEEN ?1 AND ?2 AND currency = ?3 "
      "AND (?4 IS NULL OR place_class = ?4)";
  auto row = db.prepare(sql + sql_filter("channel", request.channels) +
                        sql_filter("method", request.methods) + " GROUP BY 1");
  auto out = std::map<int, day_amounts>{};
  for (fill(row, request.days.from.days, request.days.until.days, money, request.place_class);
       row.step();) {
    auto& amounts = out[value_at<int>(row, 0)];
    auto position = 0;
    for (auto const& each : kAmountColumns) {
      amounts.*each.member = row.integer(++position);
    }
  }
  return out;
}

struct group_column {
  report_field field;
  std::string_view name;
  std::span<group_name const> values;  // empty: the timetable names them
};

group_column group_column_of(grouping by) {
  switch (by) {
    case grouping::channel:
      return {fields::kChannel, "channel", kChannelNames};
    case grouping::method:
      return {fields::kMethod, "method", kMethodNames};
    case grouping::cause:
      return {fields::kCause, "cause", kCauseNames};
    case grouping::place_class:
    // The rest have tables of their own.
    case grouping::period:
    case grouping::train:
    case grouping::line:
    case grouping::carrier:
    case grouping::pair:
    case grouping::departure:
    case grouping::product:
    case grouping::passenger_type:
    case grouping::tender:
    case grouping::employee:
      break;
  }
  return {fields::kClass, "place_class", {}};
}

report_label group_label(timetable const& schedule, group_column const& column, int value) {
  if (column.values.empty()) {
    return class_label(schedule, value);
  }
  if (value < 0 || std::cmp_greater_equal(value, column.values.size())) {
    return {"", "改签及其他", "Changes and other"};
  }
  return label_of(column.values[static_cast<std::size_t>(value)]);
}

report_table group_table(report_sources const& from,
                         report_request const& request,
                         std::vector<amount_figure> const& figures,
                         report const& of) {
  auto const column = group_column_of(request.by);
  auto table = report_table{.fields = of.totals.fields, .rows = {}};
  table.fields.insert(table.fields.begin(), column.field);
  auto const zeros = amount_cells(figures, {});
  for (auto const& [value, amounts] : amounts_by(from.db, column.name, request, of.money)) {
    if (auto row = amount_cells(figures, amounts); row != zeros) {
      row.insert(row.begin(), group_label(from.schedule, column, value));
      table.rows.push_back(std::move(row));
    }
  }
  return table;
}

}  // namespace

void set_amount_sums(report_sources const& from, report_request const& request, report& out) {
  auto const figures = amount_figures(request);
  auto const periods = periods_of(request.days, request.period);
  auto sums = std::vector<day_amounts>(periods.size());
  auto total = day_amounts{};
  for (auto const& [day, amounts] : amounts_by(from.db, "day", request, out.money)) {
    sums[period_index(periods, {day})] += amounts;
    total += amounts;
  }
  for (auto const& figure : figures) {
    out.totals.fields.push_back(figure.field);
  }
  out.totals.rows = {amount_cells(figures, total)};
  out.series = period_table(out.totals.fields);
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    add_period_row(out.series, periods[i], amount_cells(figures, sums[i]));
  }
}

result<void> build_amounts(report_sources const& from, report_request const& request, report& out) {
  set_amount_sums(from, request, out);
  if (request.by == grouping::period) {
    return set_page(out, out.series, request);
  }
  return set_page(out, group_table(from, request, amount_figures(request), out), request,
                  request.kind == report_kind::refunds ? "-refunded" : "-revenue");
}

}  // namespace chepiao::reports
