// The report by product and by passenger type, read from the table product_days.
#include <array>
#include <map>
#include <string>
#include <vector>

#include "back_office/reports/group_names.h"
#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "back_office/reports/sold_products.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/fare/products.h"
#include "platform/base/enum_table.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

// In the order of sold_kind.
constexpr auto kSoldKindNames = std::to_array<group_name>({
    {"fare", "车票", "Fare"},
    {"extra", "附加服务", "Extra"},
    {"pass", "通票", "Pass"},
    {"gift_card", "礼品卡", "Gift card"},
    {"pass_ride", "凭通票乘车", "Ride with a pass"},
});

struct product_figures {
  std::int64_t units = 0;
  std::int64_t tickets = 0;
  std::int64_t revenue = 0;
  std::int64_t gift_cards = 0;

  void add(sold_kind kind, std::int64_t more_units, std::int64_t amount) {
    units += more_units;
    tickets += kind == sold_kind::fare || kind == sold_kind::pass_ride ? more_units : 0;
    (kind == sold_kind::gift_card ? gift_cards : revenue) += amount;
  }
  bool is_zero() const { return units == 0 && tickets == 0 && revenue == 0 && gift_cards == 0; }
  report_row cells() const { return {tickets, revenue, gift_cards}; }
};

// Calls visit(row, kind, units, amount) for each value of `column` and kind. The value is column 0.
void visit_product_sums(report_sources const& from,
                        report_request const& request,
                        currency money,
                        std::string const& column,
                        auto const& visit) {
  auto row = from.db.prepare("SELECT " + column +
                             ", kind, sum(units), sum(amount) FROM product_days "
                             "WHERE currency = ? AND day BETWEEN ? AND ?" +
                             sql_filter("channel", request.channels) +
                             sql_filter("method", request.methods) + " GROUP BY 1, 2");
  for (fill(row, money, request.days.from.days, request.days.until.days); row.step();) {
    visit(row, value_at<sold_kind>(row, 1), row.integer(2), row.integer(3));
  }
}

report_label recorded_label(sql::connection& db, bool is_passenger, std::string const& code) {
  auto row =
      db.prepare("SELECT name_zh, name_en FROM report_names WHERE is_passenger = ? AND code = ?");
  if (fill(row, is_passenger, code).step()) {
    return {code, std::string{row.text(0)}, std::string{row.text(1)}};
  }
  auto const type = passenger_by_name(code);
  auto const name = !is_passenger ? product_book::standard_fare().name
                    : type        ? built_in_name(*type)
                                  : coded_name{code, code, code};
  return {name.code, name.name_zh, name.name_en};
}

report_table table_by_product(report_sources const& from,
                              report_request const& request,
                              currency money) {
  using namespace fields;
  auto table = report_table{{kProduct, kProductKind, kUnits, kRevenue, kGiftCards}, {}};
  visit_product_sums(
      from, request, money, "product",
      [&](auto const& row, sold_kind kind, auto units, auto amount) {
        auto sums = product_figures{};
        sums.add(kind, units, amount);
        if (!sums.is_zero()) {
          table.rows.push_back({recorded_label(from.db, false, std::string{row.text(0)}),
                                label_of(enum_entry(kSoldKindNames, kind)), sums.units,
                                sums.revenue, sums.gift_cards});
        }
      });
  return table;
}

report_table table_by_passenger_type(report_sources const& from,
                                     report_request const& request,
                                     currency money) {
  auto by_code = std::map<std::string, product_figures>{};
  visit_product_sums(from, request, money, "passenger",
                     [&](auto const& row, sold_kind kind, auto units, auto amount) {
                       by_code[std::string{row.text(0)}].add(kind, units, amount);
                     });
  using namespace fields;
  auto table = report_table{{kPassengerType, kTickets, kRevenue}, {}};
  for (auto const& [code, sums] : by_code) {
    if (sums.tickets != 0 || sums.revenue != 0) {
      table.rows.push_back({recorded_label(from.db, true, code), sums.tickets, sums.revenue});
    }
  }
  return table;
}

}  // namespace

result<void> build_products(report_sources const& from,
                            report_request const& request,
                            report& out) {
  auto const periods = periods_of(request.days, request.period);
  auto sums = std::vector<product_figures>(periods.size());
  auto total = product_figures{};
  visit_product_sums(from, request, out.money, "day",
                     [&](sql::statement const& row, sold_kind kind, auto units, auto amount) {
                       auto const day = service_day{value_at<std::int32_t>(row, 0)};
                       sums[period_index(periods, day)].add(kind, units, amount);
                       total.add(kind, units, amount);
                     });
  out.totals = {{fields::kTickets, fields::kRevenue, fields::kGiftCards}, {total.cells()}};
  out.series = period_table(out.totals.fields);
  for (auto i = std::size_t{0}; i < periods.size(); ++i) {
    add_period_row(out.series, periods[i], sums[i].cells());
  }
  return set_page(out,
                  request.by == grouping::product
                      ? table_by_product(from, request, out.money)
                      : table_by_passenger_type(from, request, out.money),
                  request, "-revenue");
}

}  // namespace chepiao::reports
