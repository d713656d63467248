#pragma once

#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// How long it takes to change. Data of the operator: a table over the defaults.
struct change_rules {
  // Between two stations in this direction, or at one (from == to). Goes before the defaults.
  struct row {
    station_id from{};
    station_id to{};
    std::optional<seconds> least;  // none: nobody changes there
  };

  seconds at_station{15 * 60};        // least time between arrival and departure at one station
  seconds between_stations{60 * 60};  // the same, between two stations of one city
  seconds wait_max{12 * 3600};        // most time between arrival and departure
  seconds duration_max{120 * 3600};   // of a whole journey
  std::vector<row> rows;              // of two for the same pair the last counts

  // The minimum time between two stations: the operator's row, else the feed's rule for the whole
  // stations, else the default. None when it is forbidden, or nothing links the stations. The feed
  // may have other times for single trips, routes and platforms.
  std::optional<seconds> least(timetable const&, station_id from, station_id to) const;

  row const* row_for(station_id from, station_id to) const;  // null when there is none
  // Between stations within walking distance, the time at one station plus the walk.
  seconds default_for(timetable const&, station_id from, station_id to) const;
};

}  // namespace chepiao
