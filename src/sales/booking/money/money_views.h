#pragma once

#include <cstddef>

#include "sales/booking/state/book.h"
#include "sales/command/reply.h"

// Payments as others may see them.

namespace chepiao {

payment_view view_of(book const&, payment_id, payment_row const&);

// From this payment on, in order of id, at most so many.
money_under_way money_from(book const&, payment_id from, std::size_t max);

}  // namespace chepiao
