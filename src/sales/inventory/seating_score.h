#pragma once

#include <compare>
#include <cstdint>
#include <span>

#include "sales/inventory/party.h"
#include "sales/inventory/seat_place.h"

namespace chepiao {

enum class closeness : std::uint8_t {
  side_by_side,  // neighbours in one row, no aisle between; berths: one compartment
  across_aisle,  // neighbours in one row
  near,          // one coach, neighbouring rows; no more rows than needed with four in each
  same_coach,
  scattered,
};

// How good seats are for a party; the least is the best. Compared from the first member on.
struct seating_score {
  std::uint8_t lonely = 0;  // children without an adult in their row or compartment
  std::uint8_t unmet = 0;   // wishes
  std::uint8_t astray = 0;  // seats known to face the other way than wished
  closeness together = closeness::side_by_side;
  std::uint16_t coaches = 0;  // from the first to the last, the first not counted
  std::uint16_t rows = 0;     // likewise, within one coach
  std::uint16_t spread = 0;   // seat numbers

  friend auto operator<=>(seating_score const&, seating_score const&) = default;
  bool is_wish_met() const { return unmet == 0 && astray == 0; }
  bool is_perfect() const {
    return lonely == 0 && is_wish_met() && together == closeness::side_by_side;
  }
};

// Requires as many rising seats as the party has people. `places` by seat.
seating_score score_of(std::span<seat_index const> seats,
                       party const&,
                       std::span<seat_place const> places);

// The same seats, the n-th for the n-th of the party: lettered wishes first, except that in a
// family each child sits with an adult where possible.
chosen_seats seated(std::span<seat_index const> seats,
                    party const&,
                    std::span<seat_place const> places);

// Whether a place is of the kind that was wished.
bool is_kind(seat_place const&, place_kind wished);

}  // namespace chepiao
