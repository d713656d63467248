#pragma once

#include <string>
#include <vector>

#include "agency/nlu/heard.h"

namespace chepiao::intents {

// One flight of a trip. What was not said is empty.
struct flight_segment {
  std::string from{};
  std::string to{};
  std::string date{};
  std::string airline{};
  std::string flight{};
  std::string cabin{};
};

struct itinerary {
  std::vector<flight_segment> segments{};  // at least one
  std::vector<std::string> unused{};       // dates, flights and cabins that fit no segment
};

// Arranges the flight terms of a sentence into segments.
itinerary itinerary_in(heard const&);

}  // namespace chepiao::intents
