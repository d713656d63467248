#pragma once

#include "sales/read_model/order_store.h"

// The part of a stored booking that agencies' funds paid (sales/event/agency_payment.h).

namespace chepiao {

// One part for each user who paid, with all that they paid. Blocks.
refund_route agency_payments_of(order_store&, stored_booking const&);

// Whether the line is a charge to a billing account, for which nobody has paid yet. Blocks.
bool is_charge_to_account(order_store&, money_line const&);

// As share_of(), but an agency's funds are named as such, and not as cash.
funding_share shown_share_of(refund_part const&);

}  // namespace chepiao
