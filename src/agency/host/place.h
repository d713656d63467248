#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao::host {

// From where to where, as somebody types it: two codes of three letters run together ("BJPSHH"), or
// names or codes with a dash ("北京-上海").
struct city_pair {
  std::string from;
  std::string to;
};
// Nothing unless both are known.
std::optional<city_pair> pair_in(timetable const&, std::string_view);

// All stations of the city where that one is, as agencies expect of a city pair.
std::vector<station_id> stations_of_city(timetable const&, std::string_view code_or_name);

// The date at the place where the pair begins. Requires places that pair_in accepted.
service_day today_at_origin(timetable const&, city_pair const&, instant now);

}  // namespace chepiao::host
