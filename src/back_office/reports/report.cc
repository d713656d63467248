#include "back_office/reports/report.h"

#include <algorithm>
#include <utility>

#include "platform/base/enum_table.h"

namespace chepiao::reports {

std::span<report_definition const> report_definitions() {
  using enum grouping;
  // In the order of report_kind.
  // clang-format off
  static auto const definitions = std::to_array<report_definition>({
      {report_kind::sales, "sales", "getSalesReport", "销售报表", "Sales",
       {period, place_class, train, line, carrier, channel, method}},
      {report_kind::revenue, "revenue", "getRevenueReport", "收入报表", "Revenue",
       {period, place_class, channel, method}},
      {report_kind::refunds, "refunds", "getRefundsReport", "退改报表", "Refunds",
       {period, cause, place_class, channel, method}},
      {report_kind::segment_load, "segment-load", "getSegmentLoadReport", "区间客座率报表",
       "Load by segment", {departure, period}},
      {report_kind::origin_destination, "origin-destination", "getOriginDestinationReport",
       "起讫站报表", "Origin and destination", {pair}},
      {report_kind::channels, "channels", "getChannelsReport", "渠道报表", "Channels",
       {channel, method}},
      {report_kind::unmet_demand, "unmet-demand", "getUnmetDemandReport", "未满足需求报表",
       "Unmet demand", {pair, period}},
      {report_kind::tax, "tax", "getTaxReport", "税额报表", "Tax", {period}},
      {report_kind::products, "products", "getProductsReport", "产品报表", "Products",
       {product, passenger_type}},
      {report_kind::vouchers, "vouchers", "getVouchersReport", "代金券报表", "Vouchers", {period}},
      {report_kind::tenders, "tenders", "getTendersReport", "收款方式报表", "Payments by tender",
       {tender, period}},
      {report_kind::staff, "staff", "getStaffReport", "员工报表", "Staff", {employee, period}},
  });
  // clang-format on
  static_assert(definitions.size() == kEnumCount<report_kind>);
  return definitions;
}

report_definition const& definition_of(report_kind kind) {
  return report_definitions()[std::to_underlying(kind)];
}

std::optional<report_kind> report_named(std::string_view name) {
  auto const all = report_definitions();
  auto const found = std::ranges::find(all, name, &report_definition::name);
  return found == all.end() ? std::nullopt : std::optional{found->kind};
}

}  // namespace chepiao::reports
