#pragma once

#include <filesystem>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Adds the notes "unknown_class" and "unknown_station" for each code in a quotas.toml or rules.toml
// that the timetable lacks. Such an entry is valid but never applies. The file must be valid TOML.
void report_unknown_codes(std::filesystem::path const&, timetable const&, import_report&);

}  // namespace chepiao
