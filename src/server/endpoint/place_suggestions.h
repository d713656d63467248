#pragma once

#include <string_view>

#include "catalog/timetable/place_index.h"
#include "catalog/timetable/timetable.h"
#include "contract/schemas/PlaceMatch.h"
#include "server/endpoint/api_result.h"

namespace chepiao::api {

contract::PlaceMatch place_match_json(place_match const&);

// The refusal. unknown_station and ambiguous_station get `suggestions` for the refused text.
api_error with_suggestions(timetable const&, refusal const&, std::string_view text);

}  // namespace chepiao::api
