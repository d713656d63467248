#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

// Stations and cities in requests and responses.

namespace chepiao::api {

// The stations that a request's text means. Refusals, naming `field`: unknown_station,
// ambiguous_station.
result<std::vector<station_id>> stations_named(timetable const&,
                                               std::string_view text,
                                               std::string field);

// Problem details. The two refusals above also get `suggestions` for the text that was refused.
http::response refused_with_suggestions(timetable const&, refusal const&, std::string_view text);

// {"code":"北京","name":"北京","name_en":"Beijing","kind":"city"}
void append_place(std::string&, place_match const&);
// A JSON array of the places to offer for a text that does not resolve.
void append_suggestions(std::string&, timetable const&, std::string_view text);

}  // namespace chepiao::api
