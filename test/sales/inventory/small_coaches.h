#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "sales/inventory/seat_place.h"

// Coaches of few seats, drawn as the timetable draws them.

namespace chepiao {

// "ABC-DF": letters from wall to wall, '-' is an aisle. `section` is left to find_aisles().
inline std::vector<seat_place> coaches_of_rows(std::string_view letters, int coaches, int rows) {
  auto out = std::vector<seat_place>{};
  for (auto coach = 0; coach < coaches; ++coach) {
    for (auto row = 1; row <= rows; ++row) {
      auto column = std::uint8_t{0};
      for (auto i = std::size_t{0}; i < letters.size(); ++i) {
        if (letters[i] == '-') {
          continue;
        }
        auto const at_wall = i == 0 || i + 1 == letters.size();
        auto const at_aisle = !at_wall && (letters[i - 1] == '-' || letters[i + 1] == '-');
        out.push_back({.coach = static_cast<std::uint8_t>(coach),
                       .row = static_cast<std::uint8_t>(row),
                       .column = column++,
                       .kind = at_wall    ? place_kind::window
                               : at_aisle ? place_kind::aisle
                                          : place_kind::middle,
                       .letter = letters[i],
                       .facing = row % 2 == 0 ? place_facing::backward : place_facing::forward});
      }
    }
  }
  find_aisles(out);
  return out;
}

// Three berths above each other on both sides of each compartment.
inline std::vector<seat_place> sleepers(int coaches, int compartments) {
  constexpr auto kLevels =
      std::to_array({place_kind::lower_berth, place_kind::middle_berth, place_kind::upper_berth});
  auto out = std::vector<seat_place>{};
  for (auto coach = 0; coach < coaches; ++coach) {
    for (auto compartment = 1; compartment <= compartments; ++compartment) {
      auto column = std::uint8_t{0};
      for (auto side = 0; side < 2; ++side) {
        for (auto const level : kLevels) {
          out.push_back({.coach = static_cast<std::uint8_t>(coach),
                         .row = static_cast<std::uint8_t>(compartment),
                         .column = column++,
                         .kind = level});
        }
      }
    }
  }
  find_aisles(out);
  return out;
}

}  // namespace chepiao
