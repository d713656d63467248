#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "catalog/fare/gtfs_fare_map.h"
#include "catalog/fare/tariff.h"
#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The fares of a GTFS feed (zip or folder), for the timetable that was imported from it: Fares v2
// where it has leg rules, else fare_attributes.txt and fare_rules.txt. Every row of the fare files
// is in the tariff or, with a reason, in the report. Nothing when the feed has no fares in the
// timetable's currency. Throws unusable_feed "unreadable_fares" when it has fares and none can be
// used, and what import_gtfs throws.
std::optional<tariff> gtfs_fares(std::filesystem::path const& zip_or_folder,
                                 timetable const&,
                                 gtfs_fare_map const&,
                                 import_report&,
                                 std::string const& encoding = {});

}  // namespace chepiao
