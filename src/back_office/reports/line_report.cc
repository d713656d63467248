// Sales by line and by carrier: the sums of their services, which never pass to another one.

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <string>

#include "back_office/reports/report_fields.h"
#include "back_office/reports/report_parts.h"
#include "catalog/timetable/lines.h"

namespace chepiao::reports {
namespace {

report_label group_label_of(timetable const& schedule, grouping by, std::uint64_t key) {
  if (key == kPassesKey) return {"", "通票", "Passes"};
  auto const id = static_cast<service_id>(key);
  if (auto const* const line = line_of(schedule, id); line != nullptr && by == grouping::line) {
    return {line->line, line->name(), line->name()};
  }
  if (auto const* const carrier = carrier_of(schedule, id);
      carrier != nullptr && by == grouping::carrier) {
    return {schedule.services[key].carrier, carrier->name, carrier->name};
  }
  return by == grouping::line ? report_label{"", "未指定线路", "No line"}
                              : report_label{"", schedule.name, schedule.name};
}

}  // namespace

result<void> build_line_sales(report_sources const& from,
                              report_request const& request,
                              report& out) {
  constexpr auto kValues = std::array{fields::kTickets, fields::kRefundedTickets, fields::kRevenue};
  set_amount_sums(from, request, out);
  auto const sort = TRY(sort_key_in(kValues, request, "-tickets"));
  auto const services = from.breakdowns.rank(
      from.db,
      {.range = {breakdown_kind::sales_by_train, out.money, request.days.from, request.days.until},
       .order = {},
       .count = from.schedule.services.size() + 2});
  auto groups =
      std::map<std::pair<std::string, std::string>, std::pair<report_label, breakdown_values>>{};
  for (auto const& each : services.first) {
    auto const label = group_label_of(from.schedule, request.by, each.key);
    auto& [name, sums] = groups[{label.name_en, label.code}];
    name = label;
    add_values(sums, each.values);
  }
  auto rows = std::vector<std::pair<report_label, breakdown_values>>{};
  for (auto& [key, row] : groups) rows.push_back(std::move(row));
  std::ranges::stable_sort(rows, {}, [&](auto const& row) {
    return sort.descending ? -row.second.at(sort.index) : row.second.at(sort.index);
  });
  out.page.fields = {request.by == grouping::line ? fields::kLine : fields::kCarrier};
  std::ranges::copy(kValues, std::back_inserter(out.page.fields));
  for (auto i = request.offset; i < std::min(rows.size(), request.offset + request.limit); ++i) {
    auto& row = out.page.rows.emplace_back(report_row{rows[i].first});
    std::ranges::copy(rows[i].second, std::back_inserter(row));
  }
  out.has_more = rows.size() > request.offset + request.limit;
  return {};
}

}  // namespace chepiao::reports
