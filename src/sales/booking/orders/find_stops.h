#pragma once

#include <optional>

#include "catalog/timetable/timetable.h"
#include "sales/command/command.h"
#include "sales/inventory/stretch.h"

// Finding stops by their stations, since stop indices change with the timetable.

namespace chepiao {

// The first ride between the stations: the last boarding before the first alighting.
std::optional<stretch> stretch_between(service const&, station_pair);

// The stops themselves if they are at these stations, else the stretch between the stations.
stretch current_stretch(timetable const&, departure_id, stretch, std::optional<station_pair>);

// The command with the stop indices that its `stations` have in this timetable; nothing if they are
// right already. Stations that the train does not serve give a stretch that is refused as
// not_served.
std::optional<hold_seats> with_current_stops(timetable const&, hold_seats const&);
std::optional<change_tickets> with_current_stops(timetable const&, change_tickets const&);
std::optional<join_waitlist> with_current_stops(timetable const&, join_waitlist const&);
std::optional<shorten_departure> with_current_stops(timetable const&, shorten_departure const&);

}  // namespace chepiao
