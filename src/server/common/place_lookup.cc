#include "server/common/place_lookup.h"

#include <utility>

#include "catalog/timetable/search.h"
#include "server/common/refusals.h"

namespace chepiao::api {

result<std::vector<station_id>> stations_named(timetable const& schedule,
                                               std::string_view text,
                                               std::string field) {
  auto found = resolve_place(schedule, text);
  if (!found.empty()) {
    return found;
  }
  auto const is_unknown = place_index_of(schedule).named(text).empty();
  return refuse(is_unknown ? refusal_code::unknown_station : refusal_code::ambiguous_station,
                std::move(field));
}

}  // namespace chepiao::api
