#include "sales/inventory/seat_place.h"

#include <algorithm>

namespace chepiao {
namespace {

constexpr auto kLastLetterOfFirstSide = 'C';

bool two_aisle_seats(seat_place const& a, seat_place const& b) {
  return a.kind == place_kind::aisle && b.kind == place_kind::aisle;
}

bool letters_change_side(seat_place const& a, seat_place const& b) {
  auto const one_at_aisle = a.kind == place_kind::aisle || b.kind == place_kind::aisle;
  return one_at_aisle && a.letter != 0 && a.letter <= kLastLetterOfFirstSide &&
         b.letter > kLastLetterOfFirstSide;
}

void find_aisles_of_row(std::span<seat_place> row) {
  auto const pair = std::ranges::adjacent_find(row, two_aisle_seats) != row.end();
  auto const is_split = pair ? two_aisle_seats : letters_change_side;
  for (auto i = std::size_t{1}; i < row.size(); ++i) {
    row[i].section =
        static_cast<std::uint8_t>(row[i - 1].section + (is_split(row[i - 1], row[i]) ? 1 : 0));
  }
}

}  // namespace

void find_aisles(std::span<seat_place> places) {
  auto const other_row = [](seat_place const& a, seat_place const& b) {
    return a.coach != b.coach || a.row != b.row;
  };
  while (!places.empty()) {
    auto const end = std::ranges::adjacent_find(places, other_row);
    auto const size =
        end == places.end() ? places.size() : static_cast<std::size_t>(end - places.begin()) + 1;
    find_aisles_of_row(places.first(size));
    places = places.subspan(size);
  }
}

}  // namespace chepiao
