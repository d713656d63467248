#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The line of a time-distance diagram: a service's key, or the codes of two stations.
struct diagram_line {
  std::string service{};
  std::string from{};
  std::string to{};
};

// The line's `stations` with their positions, and the `trains` that call at two of them during the
// day, with times in seconds from its start. Throws draft_error invalid_field.
boost::json::object line_diagram(timetable const&, diagram_line const&, service_day);

}  // namespace chepiao
