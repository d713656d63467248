#pragma once

#include <span>
#include <vector>

#include "sales/booking/state/book.h"
#include "sales/journeys/journeys.h"

namespace chepiao {

// The rights that a disruption gives to a whole journey, beyond those of single tickets
// (fee_free_until).

// Before this moment the leg alone is refunded or changed without a fee; 1970 if it never is.
instant leg_free_until(book const&, journey_leg const&);

// Before this moment the leg counts as not travelled.
instant leg_open_until(book const&, journey_leg const&);

// The legs at the end of the journey that are not travelled.
std::span<journey_leg const> open_legs(book const&, party_journey const&, instant now);

// Whether one of those is free.
bool is_disrupted(book const&, party_journey const&, instant now);

// The tickets that have no fee when all of `taken` are refunded or changed at once: those of free
// legs, and all from a disrupted journey on, if nothing of that journey is kept.
ticket_set free_together(book const&,
                         std::span<travel_plan const>,
                         ticket_set const& taken,
                         instant now);

}  // namespace chepiao
