#pragma once

#include <span>
#include <string>

#include "catalog/feed/import_report.h"
#include "catalog/import/gtfs_feed.h"

namespace chepiao {

// Whether the call has an arrival or a departure.
bool is_timed(gtfs_call const&);

// Makes the times of one trip's calls whole: the two times of a call stand in for each other, times
// that start again after midnight go on past 24:00, calls without a time in mid-run get one between
// their neighbours, and calls without a time at either end are left out. The first call keeps no
// arrival and the last no departure. Returns the part that is left; the times that were changed are
// in the report under `file`.
std::span<gtfs_call> repair_gtfs_times(std::span<gtfs_call>,
                                       std::string const& file,
                                       import_report&);

}  // namespace chepiao
