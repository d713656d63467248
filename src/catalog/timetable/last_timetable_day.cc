#include "catalog/timetable/last_timetable_day.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "catalog/timetable/calendar_math.h"

namespace chepiao {

std::optional<service_day> last_timetable_day(timetable const& schedule) {
  auto is_used = std::vector<bool>(schedule.calendars.size());
  for (auto const& each : schedule.services) {
    if (!each.calls.empty() && !each.is_extra) is_used[each.days] = true;
  }
  auto last = std::optional<service_day>{};
  for (auto i = std::size_t{0}; i < is_used.size(); ++i) {
    if (is_used[i]) last = std::max(last, last_running_day(schedule.calendars[i]));
  }
  return last;
}

}  // namespace chepiao
