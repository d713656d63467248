#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include <date/tz.h>

#include "catalog/timetable/station_places.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

class place_index;

// Look-up tables over one timetable. Holds ids and copies, no references into the timetable: a copy
// of the timetable shares them.
struct timetable::index {
  struct visit {
    service_id service{};
    stop_index stop{};
  };

  std::vector<station_id> by_code;                              // sorted by code
  std::vector<std::pair<std::string, place_class_id>> classes;  // sorted by code
  std::vector<std::vector<visit>>
      boardings;  // by station; sorted by service, stop; not at last stops
  std::vector<std::vector<visit>>
      alightings;                    // by station; sorted by service, stop; not at first stops
  std::vector<std::uint32_t> calls;  // by station: how busy it is
  std::vector<std::uint64_t> formation_hashes;
  std::vector<transport_mode> modes;                  // as modes_of()
  std::vector<date::time_zone const*> zones;          // as timetable::zones
  std::vector<date::time_zone const*> station_zones;  // by station
  std::vector<date::time_zone const*> other_zones;    // those but the operator's, each once
  date::time_zone const* operator_zone = nullptr;
  std::map<std::string, std::string, std::less<>> line_routes;  // the route id of each line
  station_places station_groups;

  // Built on first use by place_index_of().
  mutable std::once_flag places_built;
  mutable std::shared_ptr<place_index const> places;
};

}  // namespace chepiao
