#pragma once

#include <optional>
#include <string>

#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "sales/command/command.h"

namespace chepiao {

// A journey on one train, with what it takes to find it again in a later catalog version.
struct ride {
  direct_journey way;  // as last seen: the stop indices and times may be out of date
  std::string number;
  station_pair stations;
};

// Requires that both stops exist.
station_pair stations_of(service const&, stop_index from, stop_index to);

// Both require a journey of this timetable.
station_pair stations_of(timetable const&, direct_journey const&);
ride ride_of(timetable const&, direct_journey const&);

// The same train between the same stations in this timetable. If its service no longer runs that
// day, this is the departure that runs under the same number instead.
std::optional<direct_journey> find_ride(timetable const&, ride const&);

}  // namespace chepiao
