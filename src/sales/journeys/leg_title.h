#pragma once

#include <string>

#include "catalog/timetable/lines.h"
#include "sales/event/itinerary.h"

namespace chepiao {

// What a passenger calls the train of a leg: its number, or else its line. Requires a number.
inline std::string leg_title(timetable const& schedule, leg_facts const& leg) {
  return passenger_title(schedule, leg.departure.service, leg.numbers.front());
}

}  // namespace chepiao
