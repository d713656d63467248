#pragma once

// The GTFS route of any service, also of one that no GTFS feed brought.

#include <string>

#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The service's route id, or else its kind.
inline std::string gtfs_route_id(service const& s) {
  return !s.route.empty() ? s.route : !s.kind.empty() ? s.kind : "train";
}

constexpr std::int32_t basic_route_type(transport_mode mode) {
  return mode == transport_mode::ferry ? 4 : mode == transport_mode::bus ? 3 : 2;
}

// The imported route_type, unless the service has another mode; else the basic type of its mode.
inline std::int32_t gtfs_route_type(timetable const& schedule, service const& s) {
  auto const mode = mode_of(schedule, s);
  if (auto const* const route = schedule.route_of(s);
      route != nullptr && mode_of_route_type(route->type) == mode) {
    return route->type;
  }
  return basic_route_type(mode);
}

}  // namespace chepiao
