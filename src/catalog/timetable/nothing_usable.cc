#include "catalog/timetable/nothing_usable.h"

#include <set>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "catalog/feed/finding_text.h"

namespace chepiao {

unusable_feed nothing_usable(import_report const& report) {
  constexpr auto kLinesMax = std::size_t{10};
  auto message = std::string{"the feed holds no run that can be used"};
  auto shown = std::set<std::string_view>{};
  for (auto const* list : {&report.findings, &report.notes, &report.ignored_rows}) {
    for (auto const& finding : *list) {
      if (shown.size() < kLinesMax && shown.insert(finding.reason).second) {
        message +=
            fmt::format("\n  {}{}", finding_text(finding), remedy_lines(finding.reason, "    "));
      }
    }
  }
  for (auto const& [file, rows] : report.rows_read) {
    if (rows == 0) {
      message += fmt::format("\n  {} has no rows", file);
    }
  }
  return unusable_feed{"nothing_usable", message};
}

}  // namespace chepiao
