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

// The legs from one that was very late to the end of the journey, if nobody has checked in for any
// of them. Their times may have passed, but for all that is known they were not travelled.
std::span<journey_leg const> unused_legs(book const&, party_journey const&, instant now);

// When the leg's departure closes, if it is among those; else leg_open_until.
instant leg_unused_until(book const&, travel_plan const&, journey_leg const&, instant now);

// Whether `home` is cancelled, and leads back to where `outward` begins.
bool strands_traveller(book const&,
                       party_journey const& outward,
                       party_journey const& home,
                       instant now);

// The tickets that have no fee when all of `taken` are refunded or changed at once: those of free
// legs, all from a disrupted journey on if nothing of that journey is kept, and an outward journey
// that is given up with its cancelled way home.
ticket_set free_together(book const&,
                         std::span<travel_plan const>,
                         ticket_set const& taken,
                         instant now);

}  // namespace chepiao
