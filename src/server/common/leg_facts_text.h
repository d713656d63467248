#pragma once

#include <string>

#include "sales/event/itinerary.h"
#include "server/common/wire_names.h"

// JSON for the copies of timetable data that orders hold.

namespace chepiao::api {

// Schema StationRef.
void append_station(std::string&, wire_names const&, station_facts const&);

// The members service, mode, from, to, departs_at and arrives_at, each after a comma. Requires a
// known leg.
void append_leg_facts(std::string&, wire_names const&, leg_facts const&);

// Schema ScheduledLeg.
void append_scheduled_leg(std::string&, wire_names const&, leg_facts const&);

// False for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
inline bool is_known(leg_facts const& leg) {
  return !leg.numbers.empty();
}

}  // namespace chepiao::api
