#pragma once

#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The events that end what a completed reversal has left unpaid. They follow `recorded` in its
// record, and `paid` is the payment before it.
//
// A booking is unpaid if the money that the operator keeps of it covers less than half of its
// unused tickets, deposits or pass. These are then refunded, first to the reversed payments, where
// nothing is sent. A pass takes its rides with it, and a spent voucher the holds and
// bookings that it paid for. A smaller reversal ends nothing, because it does not say which
// passenger it is for.
std::vector<event> end_unpaid_purchases(book const&,
                                        sale const&,
                                        payment_row const& paid,
                                        reversal_recorded const& recorded,
                                        instant now);

}  // namespace chepiao
