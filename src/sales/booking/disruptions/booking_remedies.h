#pragma once

#include <cstdint>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/journeys/booking_view.h"

namespace chepiao {

// The booking of this order, with the remedies for its disrupted journeys. Refusal: unknown_order,
// for a change that ended unpaid and has outlasted its booking.
result<booking_view> view_booking(book const&, sale const&, std::uint32_t slot, instant now);

}  // namespace chepiao
