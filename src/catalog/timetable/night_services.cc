#include "catalog/timetable/night_services.h"

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {

bool needs_clock_time(service const& run, std::string const& zone) {
  constexpr auto kLatestClockChangeS = 4 * 3600;
  // Zones whose last change was earlier have given up summer time.
  constexpr auto kRecently = date::sys_days{date::year{2025} / 1 / 1};
  auto const leaves_s = departure_s(run.calls.front());
  if (is_from_gtfs(run) || (leaves_s >= kLatestClockChangeS && leaves_s < kDayLengthS)) {
    return false;
  }
  return find_zone(zone)->get_info(kRecently).end < kRecently + date::years{2};
}

}  // namespace chepiao
