#pragma once

#include <optional>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The last day on which a service runs. Extra departures do not prolong a timetable. Nothing if
// there is no timetable yet.
std::optional<service_day> last_timetable_day(timetable const&);

}  // namespace chepiao
