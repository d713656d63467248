#pragma once

#include "catalog/timetable/timetable.h"
#include "sales/event/itinerary.h"

namespace chepiao {

// The UTC offset at a leg's station at any moment: the leg has it only for its own time. A reader's
// timetable may be older than the leg, and lack the station.
inline seconds offset_at(timetable const& schedule, leg_end const& end, instant at) {
  return schedule.find(end.station.id) != nullptr ? schedule.utc_offset(end.station.id, at)
                                                  : end.utc_offset;
}

}  // namespace chepiao
