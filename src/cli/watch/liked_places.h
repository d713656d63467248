#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/seat_kinds.h"

namespace chepiao::upstream {

// "window", "aisle", "middle", "lower" or "upper".
bool is_place_wish(std::string_view);

// How a host is told where people would like to sit or lie. It may seat them elsewhere.
struct liked_places {
  std::string seats;           // choose_seats: "1A1F", the row and the letter of each
  std::string berths = "000";  // seatDetailType: so many lower, middle and upper ones
  friend bool operator==(liked_places const&, liked_places const&) = default;
};

// `liked`: by one after the other, and from the start again; what a class does not have is passed
// over.
liked_places liked_places_of(std::vector<std::string> const& liked,
                             seat_kind const&,
                             std::size_t people);

}  // namespace chepiao::upstream
