#pragma once

#include <span>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Whether the departure runs in place of one of these services, which does not run that day: it is
// the same train, or has its number.
bool replaces_one_of(timetable const&, departure_id, std::span<service_id const>);

}  // namespace chepiao
