#include "agency/host/place.h"

#include <cstddef>

#include "catalog/timetable/search.h"

namespace chepiao::host {

std::vector<station_id> stations_of_city(timetable const& schedule, std::string_view typed) {
  auto found = resolve_place(schedule, typed);
  if (found.size() != 1 || schedule.find(found.front())->city.empty()) {
    return found;
  }
  auto all = resolve_place(schedule, schedule.find(found.front())->city);
  return all.empty() ? found : all;
}

std::optional<city_pair> pair_in(timetable const& schedule, std::string_view text) {
  constexpr auto kCode = std::size_t{3};
  auto const is_known = [&](std::string_view place) {
    return !place.empty() && !resolve_place(schedule, place).empty();
  };
  if (text.size() == 2 * kCode && is_known(text.substr(0, kCode)) && is_known(text.substr(kCode))) {
    return city_pair{.from = std::string{text.substr(0, kCode)},
                     .to = std::string{text.substr(kCode)}};
  }
  for (auto at = text.find('-'); at != std::string_view::npos; at = text.find('-', at + 1)) {
    if (is_known(text.substr(0, at)) && is_known(text.substr(at + 1))) {
      return city_pair{.from = std::string{text.substr(0, at)},
                       .to = std::string{text.substr(at + 1)}};
    }
  }
  return std::nullopt;
}

service_day today_at_origin(timetable const& schedule, city_pair const& way, instant now) {
  return schedule.local_date(stations_of_city(schedule, way.from).at(0), now);
}

}  // namespace chepiao::host
