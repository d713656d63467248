#pragma once

#include <span>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// A departure in force whose passengers a new timetable would strand, or move too far.
struct disputed_departure {
  departure_id departure;
  departure_id successor;  // in the new timetable, if it runs there
};

// Keeps them in `next` as they are in force, closed for sale. Does not build the index.
void keep_disputed(timetable& next, timetable const& in_force, std::span<disputed_departure const>);

}  // namespace chepiao
