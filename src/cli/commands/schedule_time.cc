#include "cli/commands/schedule_time.h"

#include <chrono>

#include "catalog/feed/cell_values.h"

namespace chepiao::app {

std::optional<instant> parse_schedule_time(std::string_view text, timetable const& schedule) {
  if (auto const exact = parse_rfc3339(text)) {
    return exact;
  }
  auto const split = text.find_first_of(" T");
  if (split == std::string_view::npos) {
    return std::nullopt;
  }
  auto const day = parse_date(text.substr(0, split));
  auto const time = parse_time(text.substr(split + 1));
  if (!day || !time || seconds{*time} >= std::chrono::days{1}) {
    return std::nullopt;
  }
  // The offset is looked up twice, because it can change between the guess and the moment.
  auto const as_if_utc = instant{std::chrono::days{day->days} + seconds{*time}};
  return as_if_utc - schedule.operator_offset(as_if_utc - schedule.operator_offset(as_if_utc));
}

}  // namespace chepiao::app
