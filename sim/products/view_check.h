#pragma once

#include "sales/engine/engine.h"
#include "sales/read_model/order_store.h"
#include "sim/products/model.h"

// Compares what buyers and readers are shown of products. Each function throws `wrong`.

namespace chepiao::sim::products {

// The balances of vouchers, the rides of passes, and the published use of fares and extras.
void check_shown(model const&, engine const&, availability const&, instant now);

// Every order that the engine still has. Requires a store that has all of the engine's records.
void check_stored(model const&, engine const&, order_store&);

}  // namespace chepiao::sim::products
