#pragma once

#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/journeys/booking_view.h"
#include "sales/offer/point_of_sale.h"

namespace chepiao {

// What each paid, live ticket of this order's booking allows now. It asks the functions that decide
// those commands, so the two cannot disagree.
std::vector<ticket_actions> actions_of_tickets(book const&,
                                               sale const&,
                                               std::uint32_t slot,
                                               sale_context);

}  // namespace chepiao
