#pragma once

// Recognition of stations across editions of a timetable (docs/reference/timetable-format.md,
// "Recognising stations").

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// A station as a source has it. Its code is the source's id.
struct unmatched_station {
  station place;
  // The earliest time of day of a call. It tells apart stops that have one name and one position.
  std::int32_t first_call_s = kNoTime;
};

// The operator's decisions: a station's code by the source's id. An empty code means a new station.
using station_map = std::map<std::string, std::string, std::less<>>;

// For a row whose id the source lacks.
void note_unused_station_row(std::string const& id, import_report&);

struct station_match {
  std::optional<station_id> same;
  std::optional<station_id> doubtful;  // without `same`: one that has its id or name
};

// For each station, the previous one that it is. Several are the same only by the map, or when they
// were its platforms. `eligible`, by previous station, limits the choice; empty: all. Throws
// unusable_feed "bad_station_map" if the map names a code that `previous` lacks.
std::vector<station_match> match_stations(std::span<unmatched_station const>,
                                          timetable const& previous,
                                          station_map const&,
                                          std::vector<bool> const& eligible = {});

}  // namespace chepiao
