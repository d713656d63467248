#pragma once

#include <vector>

#include "platform/base/instant.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/event/event.h"

namespace chepiao {

// The orders that are affected when the departure gets a new status, and how. Of the events for one
// order, only the first notifies. The rules are in docs/operations/delays-and-disruptions.md.
std::vector<order_affected> status_notices(
    book const&, sale const&, departure_row const&, departure_status const& next, instant now);

}  // namespace chepiao
