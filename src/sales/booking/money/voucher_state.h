#pragma once

#include "sales/booking/state/book.h"

namespace chepiao {

// The voucher of a gift card's order, or the one that takes a booking's credit.
voucher_id voucher_of(order_id, bool is_test);

// The voucher that gets the booking's refunds in place of a void one.
voucher_id replacement_of(voucher_id voided, order_id booking);
// Also of a replacement, for any booking.
bool is_replacement_of(voucher_id voided, voucher_id other);
voucher_view view_of(book const&, voucher_id, currency);

// The gift card or credit that this payment has bought; 0 if the book knows of none.
voucher_id voucher_bought_by(book const&, payment_row const&);

}  // namespace chepiao
