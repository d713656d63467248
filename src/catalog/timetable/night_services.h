#pragma once

#include <string>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Whether a GTFS feed brought it, also by way of an export.
inline bool is_from_gtfs(service const& run) {
  return run.key.starts_with("gtfs:");
}

inline bool is_running_from_gtfs(service const& run) {
  return !run.calls.empty() && is_from_gtfs(run);
}

// The value of `keeps_clock_time` for a service whose times the operator wrote. It is set only
// where it matters, because searches are slower for such a service. Requires calls.
bool needs_clock_time(service const&, std::string const& zone);

}  // namespace chepiao
