#pragma once

#include "sim/catalog/model.h"

namespace chepiao::sim::catalog {

// Checks the fares, promo discount and fees of a hold or a change that the model has just added.
// Throws `wrong`.
void check_prices(model const&, order_reserved const&, instant at);

// What promo codes have taken off these tickets.
std::int64_t discount_share(sales_state const&, ticket_set const&);

}  // namespace chepiao::sim::catalog
