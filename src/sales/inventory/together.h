#pragma once

#include <cstdint>
#include <span>

#include "sales/inventory/party.h"
#include "sales/inventory/seat_place.h"

namespace chepiao {

// Seats for a party, out of those free (bit i = seat i), the n-th for its n-th member. In this
// order: no child without an adult in its row or compartment, where possible; most of the wishes;
// neighbours in one row, neighbours across the aisle, rows beside each other, one coach, any;
// closest together. `places` as for departure_stock::choose. Requires at least as many free seats
// as there are people, and 1 to kTogetherMax people.
chosen_seats choose_together(std::span<std::uint64_t const> free,
                             party const&,
                             std::span<seat_place const> places);

}  // namespace chepiao
