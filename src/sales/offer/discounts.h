#pragma once

#include <span>

#include "sales/offer/ticket_price.h"

namespace chepiao {

// Gives the tickets of a booking the discounts that they earn together: transfer fares, and then
// each ticket's highest other discount. New tickets get today's price list, and sold ones keep
// their own. Requires that every ticket has its fare. `party_size` counts those too who have no
// ticket now, but may rebook one.
void earn_discounts(point_of_sale const&, std::span<ticket_price>, std::size_t party_size);

}  // namespace chepiao
