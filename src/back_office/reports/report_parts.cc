#include "back_office/reports/report_parts.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "back_office/reports/report_fields.h"
#include "catalog/timetable/english_name.h"

namespace chepiao::reports {

result<sort_key> sort_key_in(std::span<report_field const> sortable,
                             report_request const& request,
                             std::string_view otherwise) {
  auto const text = request.sort.empty() ? otherwise : std::string_view{request.sort};
  auto const descending = text.starts_with('-');
  auto const found =
      std::ranges::find(sortable, text.substr(descending ? 1 : 0), &report_field::name);
  if (found == sortable.end()) return refuse(refusal_code::invalid_field, "sort");
  return sort_key{static_cast<std::size_t>(found - sortable.begin()), descending};
}

result<void> set_page(report& out,
                      report_table table,
                      report_request const& request,
                      std::string_view otherwise) {
  auto& rows = table.rows;
  if (!request.sort.empty() || !otherwise.empty()) {
    auto const key = TRY(sort_key_in(table.fields, request, otherwise));
    std::ranges::stable_sort(rows, [key](report_row const& a, report_row const& b) {
      return key.descending ? b[key.index] < a[key.index] : a[key.index] < b[key.index];
    });
  }
  out.has_more = rows.size() > request.offset + request.limit;
  rows.resize(std::min(rows.size(), request.offset + request.limit));
  rows.erase(rows.begin(),
             rows.begin() + static_cast<std::ptrdiff_t>(std::min(rows.size(), request.offset)));
  out.page = std::move(table);
  return {};
}

report_table period_table(std::span<report_field const> figures) {
  auto out = report_table{.fields = {fields::kFrom, fields::kUntil}, .rows = {}};
  std::ranges::copy(figures, std::back_inserter(out.fields));
  return out;
}

void add_period_row(report_table& table, day_range period, report_row const& figures) {
  auto& row = table.rows.emplace_back();
  row.emplace_back(to_text(period.from));
  row.emplace_back(to_text(period.until));
  std::ranges::copy(figures, std::back_inserter(row));
}

report_label label_of(group_name const& name) {
  return {std::string{name.code}, std::string{name.zh}, std::string{name.en}};
}

report_label station_label(timetable const& schedule, station_id id) {
  if (std::to_underlying(id) >= schedule.stations.size()) {
    return {"", "未知车站", "Unknown station"};
  }
  auto const& found = schedule.stations[std::to_underlying(id)];
  return {found.code, found.name, english_name(found)};
}

report_label class_label(timetable const& schedule, int place_class) {
  if (place_class < 0 || std::cmp_greater_equal(place_class, schedule.place_classes.size())) {
    return {"", "不分席别", "No class"};
  }
  auto const& found = schedule.place_classes[static_cast<std::size_t>(place_class)];
  return {found.code, found.name_zh, found.name_en};
}

}  // namespace chepiao::reports
