#pragma once

#include <optional>
#include <vector>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/import.h"

namespace chepiao {

// Adds the stations that trains call at, and returns the station of each stop of the feed. A
// platform counts as its parent, unless it was a station of its own in `previous`, which may be
// null; then `feed` is changed to say so.
std::vector<std::optional<station_id>> add_gtfs_stations(gtfs_feed&,
                                                         timetable_builder&,
                                                         gtfs_input const&,
                                                         import_options const&,
                                                         timetable const* previous);

}  // namespace chepiao
