#pragma once

#include "platform/journal/journal.h"
#include "sales/engine/engine.h"
#include "sim/catalog/model.h"

// Compares what buyers and readers are shown with the model. Each function throws `wrong`.

namespace chepiao::sim::catalog {

// Every order that the engine still has: what was sold, what has changed since, and its status.
void check_orders(model const&, engine const&);

// The published free counts and statuses of all departures of the plan in force.
void check_published(model const&, availability const&);

// Folds the journal into a new read model, and checks its orders and their notices.
void check_read_model(model const&, journal::log&);

}  // namespace chepiao::sim::catalog
