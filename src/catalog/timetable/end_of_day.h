#pragma once

#include <chrono>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// 24:00 of the day in the station's local time. The offset may change in that night.
inline instant end_of_day(timetable const& schedule, station_id at, service_day day) {
  auto const midnight = instant{std::chrono::days{day.days + 1}};
  auto const guess = midnight - schedule.utc_offset(at, midnight);
  return midnight - schedule.utc_offset(at, guess);
}

}  // namespace chepiao
