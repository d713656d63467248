#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "server/compat12306/dependencies.h"
#include "server/compat12306/tokens.h"

namespace chepiao::api::wire12306 {

// What a seat letter means on a stretch, and how much of it is left.
struct wanted_places {
  std::string_view place_class;      // our code; lives as long as the timetable, as does:
  class_seats const* all = nullptr;  // all places of the class
  std::uint16_t seats = 0;
  std::uint16_t standing = 0;
  bool may_stand = false;    // in this class
  bool wants_stand = false;  // the letter says so
  // What an order gets where no seat is left, as 12306 sells them.
  bool gets_stand() const { return wants_stand || (seats == 0 && standing > 0); }
};

inline constexpr auto kNoSuchClass = std::string_view{"该车次没有所选席别"};

// Nothing: the train has no such places.
std::optional<wanted_places> places_lettered(dependencies const&,
                                             ticket_stretch const&,
                                             char letter);

}  // namespace chepiao::api::wire12306
