#pragma once

#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The silent grants to passengers whom the new status gives a reason not to travel: a long delay
// where they board, whenever it is entered, or one at their destination that is known by then.
std::vector<order_affected> lasting_rights(
    book const&, sale const&, departure_row const&, departure_status const& next, instant now);

}  // namespace chepiao
