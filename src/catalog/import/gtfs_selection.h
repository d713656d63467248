#pragma once

// What the operator's options take from a GTFS feed.

#include <span>
#include <string>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/import.h"

namespace chepiao {

class gtfs_input;

// Leaves out the trips of all other agencies, and returns the indices of those chosen. Throws
// unusable_feed "unknown_agency".
std::vector<std::uint32_t> choose_agencies(gtfs_feed&,
                                           std::span<chosen_agency const>,
                                           gtfs_input const&);

// Adds the stored rows of a station map that still hold to `options`, and returns all that are
// worth storing. Notes the given rows whose id the feed lacks.
std::map<std::string, stored_decision, std::less<>> settle_station_map(gtfs_feed const&,
                                                                       timetable const* previous,
                                                                       import_options&,
                                                                       import_report&);

}  // namespace chepiao
