#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "catalog/timetable/timetable.h"
#include "planning/catalog_drafts/draft_error.h"

namespace chepiao {

// The line of a time-distance diagram: a service's key, or the codes of two stations.
struct diagram_line {
  std::string service{};
  std::string from{};
  std::string to{};
};

// The line's `stations` with their positions, and the `trains` that call at two of them during the
// day, with times in seconds from its start. Refusal: invalid_field.
draft_result<boost::json::object> line_diagram(timetable const&, diagram_line const&, service_day);

}  // namespace chepiao
