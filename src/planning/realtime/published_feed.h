#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "sales/inventory/availability.h"

namespace chepiao::gtfs_rt {

// The departures that differ from the timetable, or did, and have not long arrived, as a serialized
// GTFS Realtime feed with the ids of export_gtfs(). Any thread.
std::string trip_updates_feed(timetable const&, availability const&, int presale_days, instant now);

}  // namespace chepiao::gtfs_rt
