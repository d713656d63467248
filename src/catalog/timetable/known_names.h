#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

// Lookup of the codes that tables and settings use, and messages for unknown ones.

namespace chepiao {

// A code in ASCII if it is a full-width form of one ("Ｇ１" is "G1"); any other text unchanged.
std::string plain_code(std::string_view);

std::optional<station_id> station_for_code(timetable const&, std::string_view code);
std::optional<place_class_id> class_for_code(timetable const&, std::string_view code);

// A suggestion scans all known names, so only the first findings of a report get one.
inline bool worth_suggesting(import_report const& report) {
  constexpr auto kFindingsMax = std::uint64_t{200};
  return report.rejected + report.notes.size() < kFindingsMax;
}

// `no station has the code XXX`, and the code of the station so named or else the nearest code.
std::string unknown_station_text(std::span<station const>, std::string_view code);
// The same for a class.
std::string unknown_class_text(std::span<place_class const>, std::string_view code);

}  // namespace chepiao
