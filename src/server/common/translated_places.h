#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/timetable.h"

// Station search that also knows the operator's translations, in any language. Any thread.

namespace chepiao::api {

// place_index::named(), or else the places with that translated name.
std::vector<place_match> places_named(timetable const&, std::string_view text);

// place_index::suggest(), but an ambiguous translated name gives its places.
std::vector<place_match> suggested_places(timetable const&, std::string_view text);

// find_stations(), and those whose translated name, or whose city's, contains the text.
std::vector<station_id> stations_matching(timetable const&,
                                          std::string_view text,
                                          std::size_t limit);

}  // namespace chepiao::api
