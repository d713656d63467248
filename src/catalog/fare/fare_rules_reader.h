#pragma once

#include <filesystem>
#include <string_view>

#include "catalog/fare/tariff.h"
#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// fares.toml of docs/reference/timetable-format.md: band tables by formula, factors, rules for
// passengers, limits of the executed price, `mirror`. Adds to the tariff; entries for classes that
// the timetable does not have are left out with a finding. Throws unusable_feed "bad_fares" that
// says line and reason. Returns whether the file has the key `assumed`.
bool read_fare_rules(std::filesystem::path const& file, timetable const&, import_report&, tariff&);
// The same for the text of that file.
bool parse_fare_rules(std::string_view text, timetable const&, import_report&, tariff&);

}  // namespace chepiao
