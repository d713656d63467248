#include "server/common/place_lookup.h"

#include <utility>

#include "catalog/timetable/search.h"
#include "server/common/refusals.h"
#include "server/common/translated_places.h"

namespace chepiao::api {

result<std::vector<station_id>> stations_named(timetable const& schedule,
                                               std::string_view text,
                                               std::string field) {
  auto found = resolve_place(schedule, text);
  if (!found.empty()) {
    return found;
  }
  auto const named = places_named(schedule, text);
  if (named.size() == 1) {
    found = resolve_place(schedule, named.front().code);
  }
  if (!found.empty()) {
    return found;
  }
  return refuse(named.empty() ? refusal_code::unknown_station : refusal_code::ambiguous_station,
                std::move(field));
}

}  // namespace chepiao::api
