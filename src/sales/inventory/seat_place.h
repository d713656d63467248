#pragma once

#include <cstdint>
#include <span>

namespace chepiao {

enum class place_kind : std::uint8_t {
  other,
  window,
  middle,
  aisle,
  lower_berth,
  middle_berth,
  upper_berth,
};

enum class place_facing : std::uint8_t { unknown, forward, backward };

// Where a seat is, as far as wishes and sitting together go.
struct seat_place {
  std::uint8_t coach = 0;
  std::uint8_t row = 0;     // a compartment or bay for berths
  std::uint8_t column = 0;  // from 0 across the coach, an aisle counted as nothing
  // How many aisles lie between the wall and the seat: neighbouring columns of one section touch.
  std::uint8_t section = 0;
  place_kind kind = place_kind::other;
  char letter = 0;  // of the column, 'A' to 'Z'; 0 where columns have no letters
  place_facing facing = place_facing::unknown;
};

constexpr bool is_berth(place_kind k) {
  return k >= place_kind::lower_berth;
}

// Fills in `section` from kinds and letters. Two aisle seats beside each other have the aisle
// between them. In a row without such a pair (2 + 1) it lies where the letters pass from A, B, C to
// D, E, F ..., next to an aisle seat. Requires places in order of coach, row and column.
void find_aisles(std::span<seat_place> places);

}  // namespace chepiao
