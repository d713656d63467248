#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "agency/nlu/heard.h"

namespace chepiao::intents {

struct air_passenger {
  named_person person{};  // without a name for somebody who was only counted
  std::string type{};     // "ADT", "CHD" or "INF"
  std::string birthday{};
};

// The passengers that a sentence names or counts. Whose type is not said gets it from their age on
// `travel_date`, by birthday or resident ID number, or else from the counts.
std::vector<air_passenger> air_passengers_in(heard const&, std::string_view travel_date);

}  // namespace chepiao::intents
