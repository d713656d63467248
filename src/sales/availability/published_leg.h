#pragma once

#include "sales/offer/live_leg.h"

// Live legs for readers, from the counts that the engine publishes. The counts are null where
// nobody ever held from the departure.

namespace chepiao {

live_leg published_leg(service const&, direct_journey const&, free_counts const*);
live_leg published_leg(timetable const&, availability const&, direct_journey const&);
live_leg published_leg(timetable const&, availability const&, departure_id, stretch);
offered_leg published_leg(service const&,
                          direct_journey const&,
                          free_counts const*,
                          class_seats const&);

}  // namespace chepiao
