#pragma once

#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

// Tickets that cannot be travelled, and that the operator has neither moved nor refunded. Their
// buyers can take a new route without paying again.

namespace chepiao {

order_affected keep_tickets(order_tickets, bool notifies);

ticket_set kept_tickets_on(book const&, departure_row const&);

// The next record that a departure needs before it closes; no events once no kept ticket is left.
std::vector<event> refund_kept_tickets(book const&, sale const&, departure_row const&, instant now);

}  // namespace chepiao
