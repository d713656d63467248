#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "catalog/timetable/station_matching.h"

namespace chepiao {

inline constexpr auto kStationMapFile = std::string_view{"station_map.csv"};

// Reads a table with the columns `id` and `station`. `encoding` is that of table_options. Throws
// unusable_feed: "bad_station_map", since a row that is left out could send tickets elsewhere, and
// what table_reader throws.
station_map read_station_map(std::filesystem::path const&, std::string const& encoding);

}  // namespace chepiao
