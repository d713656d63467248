#pragma once

#include <filesystem>
#include <optional>

#include "catalog/fare/gtfs_fare_map.h"
#include "catalog/fare/tariff.h"
#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The fares of a GTFS feed (zip or folder), for the timetable that was imported from it: Fares v2
// where it has leg rules, else fare_attributes.txt and fare_rules.txt. Every row of the fare files
// is in the tariff or, with a reason, in the report. Nothing when not one price is left. Throws
// what import_gtfs throws.
std::optional<tariff> gtfs_fares(std::filesystem::path const& zip_or_folder,
                                 timetable const&,
                                 gtfs_fare_map const&,
                                 import_report&);

}  // namespace chepiao
