#pragma once

#include <span>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Whether the departure runs in place of one of these services: it has a number of a service that
// does not run that day. That is how a catalog version changes a single departure.
bool replaces_one_of(timetable const&, departure_id, std::span<service_id const>);

}  // namespace chepiao
