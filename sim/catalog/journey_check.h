#pragma once

#include "sales/engine/engine.h"
#include "sim/catalog/model.h"
#include "sim/sights.h"

// Checks of what the engine shows and offers for whole bookings. An offer is tried by deciding its
// command without applying it, so the waitlist must have been served. Each throws `wrong`.

namespace chepiao::sim::catalog {

// Every booking's orders, money, journeys and remedies.
void check_bookings(model const&, engine const&, instant now, sights&);

// The train that an event has just offered for a missed one.
void check_alternative(model const&, engine const&, order_affected const&, instant now, sights&);

}  // namespace chepiao::sim::catalog
