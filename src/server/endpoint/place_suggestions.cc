#include "server/endpoint/place_suggestions.h"

#include <boost/json/parse.hpp>

#include "server/common/refusals.h"
#include "server/common/translated_places.h"

namespace chepiao::api {

contract::PlaceMatch place_match_json(place_match const& place) {
  auto out = contract::PlaceMatch{.code = place.code,
                                  .name = place.name,
                                  .name_en = place.name_en,
                                  .kind = place.is_city ? "city" : "station"};
  if (!place.near.empty()) {
    out.near = place.near;
    out.near_en = place.near_en;
  }
  return out;
}

api_error with_suggestions(timetable const& schedule, refusal const& why, std::string_view text) {
  auto out = api_error{why};
  if (why.code == refusal_code::unknown_station || why.code == refusal_code::ambiguous_station) {
    auto const places = contract::list_of(suggested_places(schedule, text), place_match_json);
    out.details["suggestions"] = boost::json::parse(contract::to_json(places));
  }
  return out;
}

}  // namespace chepiao::api
