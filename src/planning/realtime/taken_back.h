#pragma once

// What remains of a status where a feed no longer speaks of it. Feeds drop a trip or a stop once
// its time has come; only before that does it take something back.

#include "catalog/timetable/timetable.h"
#include "sales/event/departure_status.h"

namespace chepiao::gtfs_rt {

// The times and platforms on which the next message is laid. Once the train is due, the last ones
// stay: they are the best that is known, and in the end the actual times.
departure_status with_lasting_times(timetable const&, departure_id, departure_status, instant now);

// The status to report for a running departure that has left its feed.
departure_status after_leaving_feed(timetable const&,
                                    departure_id,
                                    departure_status const& announced,
                                    instant now);

}  // namespace chepiao::gtfs_rt
