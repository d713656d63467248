#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"

// Stations and cities in requests.

namespace chepiao::api {

// The stations that a request's text means. Refusals, naming `field`: unknown_station,
// ambiguous_station.
result<std::vector<station_id>> stations_named(timetable const&,
                                               std::string_view text,
                                               std::string field);

}  // namespace chepiao::api
