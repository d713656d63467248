#pragma once

#include "catalog/timetable/timetable.h"
#include "sales/event/itinerary.h"

namespace chepiao {

// The service on that day, as the timetable has it now.
dated_itinerary itinerary_of(timetable const&, service const&, service_day);

// A part of it. Requires that both stops exist.
leg_facts leg_of(timetable const&, service const&, service_day, stop_index from, stop_index to);

}  // namespace chepiao
