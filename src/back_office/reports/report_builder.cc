#include "back_office/reports/report_builder.h"

#include <algorithm>
#include <array>
#include <utility>

#include "back_office/reports/refusals.h"
#include "back_office/reports/report_parts.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

using build_function = result<void> (*)(report_sources const&, report_request const&, report&);

build_function builder_of(report_request const& request) {
  switch (request.kind) {
    case report_kind::segment_load:
      return build_load;
    case report_kind::unmet_demand:
      return build_unmet_demand;
    case report_kind::tax:
      return build_tax;
    case report_kind::products:
      return build_products;
    case report_kind::vouchers:
      return build_vouchers;
    case report_kind::tenders:
      return build_tenders;
    case report_kind::staff:
      return build_staff;
    case report_kind::sales:
    case report_kind::revenue:
    case report_kind::refunds:
    case report_kind::origin_destination:
    case report_kind::channels:
      break;
  }
  if (request.by == grouping::line || request.by == grouping::carrier) return build_line_sales;
  return request.by == grouping::train || request.by == grouping::pair ? build_sales_ranking
                                                                       : build_amounts;
}

// A filter that would be ignored is refused, because the figures would be misread.
result<void> check_request(report_request const& request, build_function build) {
  auto const& groupings = definition_of(request.kind).groupings;
  auto const days = request.days.until - request.days.from + 1;
  if (days < 1 || days > kReportDaysMax) return refuse(refusal_code::report_range_invalid, "until");
  auto const has_amounts = build == build_amounts;
  auto const has_channels = has_amounts || build == build_products;
  auto const has_pairs = request.by == grouping::pair;
  auto const has_load = build == build_load;
  auto const problems = std::to_array<std::pair<bool, char const*>>({
      {std::ranges::find(groupings, request.by) == groupings.end(), "by"},
      {request.limit == 0 || request.offset + request.limit > kReportRowsMax, "cursor"},
      {!request.channels.empty() && !has_channels, "channel"},
      {!request.methods.empty() && !has_channels && build != build_tax, "method"},
      {request.place_class && !has_amounts && !request.departure, "class"},
      {!request.origins.empty() && !has_pairs, "origin"},
      {!request.destinations.empty() && !has_pairs, "destination"},
      {!request.train.empty() && !has_load, "train"},
      {request.departure && !has_load, "departure"},
  });
  for (auto const& [is_wrong, field] : problems) {
    if (is_wrong) return refuse(refusal_code::invalid_field, field);
  }
  return {};
}

std::vector<currency> currencies_in(sql::connection& db, day_range days) {
  auto row =
      db.prepare("SELECT DISTINCT currency FROM sales_days WHERE day BETWEEN ? AND ? ORDER BY 1");
  auto out = std::vector<currency>{};
  for (fill(row, days.from.days, days.until.days); row.step();) {
    auto& money = out.emplace_back();
    row.text(0).copy(money.code.data(), money.code.size());
  }
  return out;
}

currency default_currency(std::vector<currency> const& sold_in, currency of_catalog) {
  return sold_in.empty() || std::ranges::find(sold_in, of_catalog) != sold_in.end()
             ? of_catalog
             : sold_in.front();
}

}  // namespace

bool report_builder::catch_up(report_kind kind, milliseconds timeout) {
  return sums_.catch_up(timeout) && (kind != report_kind::segment_load || board_.catch_up(timeout));
}

result<report> report_builder::build(report_request const& request,
                                     catalog_snapshot const& catalog) {
  auto const build = builder_of(request);
  TRY(check_request(request, build));
  return sums_.read([&](sql::connection& db) -> result<report> {
    auto out = report{};
    out.currencies = currencies_in(db, request.days);
    out.money = request.money.value_or(default_currency(out.currencies, catalog.schedule().money));
    TRY(build({db, board_, catalog.schedule(), breakdowns_, staff_}, request, out));
    return out;
  });
}

}  // namespace chepiao::reports
