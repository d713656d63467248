#pragma once

#include <optional>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"

namespace chepiao::app {

// RFC 3339, or a date and a time of day in the operator's zone: "2027-01-05 04:00".
std::optional<instant> parse_schedule_time(std::string_view, timetable const&);

}  // namespace chepiao::app
