#pragma once

#include <cstdint>
#include <string>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

// The use of a promo code goes back if the operator's cancellation leaves nothing of a booking.
// `slot` is any order of the booking, and an empty text is no code.

namespace chepiao {

// If these tickets are refunded.
std::string code_to_return(book const&, sale const&, std::uint32_t slot, ticket_set const&);

// If the booking gets new tickets, which keep the discount. None if the use is gone by now.
std::string code_to_retake(book const&, std::uint32_t slot);

}  // namespace chepiao
