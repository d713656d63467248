#pragma once

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The departure's blocks, with all that is free in its blocked coaches. Requires stock.
seats_blocked block_free_seats(sale const&, departure_row const&);

}  // namespace chepiao
