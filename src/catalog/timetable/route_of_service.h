#pragma once

// The GTFS route of any service, also of one that no GTFS feed brought.

#include <string>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The service's route id, or else its kind.
inline std::string gtfs_route_id(service const& s) {
  return !s.route.empty() ? s.route : !s.kind.empty() ? s.kind : "train";
}

// The imported route_type, or else 3 for a bus and 2 for anything else.
inline std::int32_t gtfs_route_type(timetable const& schedule, service const& s) {
  if (auto const* const route = schedule.route_of(s)) {
    return route->type;
  }
  return s.kind == "bus" || schedule.formation_of(s).name.starts_with("bus") ? 3 : 2;
}

}  // namespace chepiao
