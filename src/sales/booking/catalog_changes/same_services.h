#pragma once

#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// By service of `next`: true if it certainly has the route and seats that it has in `before`, on
// any day. Calendars are not compared.
std::vector<bool> same_services(timetable const& before, timetable const& next);

}  // namespace chepiao
