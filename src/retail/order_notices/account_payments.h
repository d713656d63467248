#pragma once

#include "retail/order_notices/booking_update.h"
#include "sales/event/billing_account.h"
#include "sales/read_model/agency_funding.h"

namespace chepiao {

// Tells the update which of its counter payments came from agencies' funds, and which were charged
// to billing accounts. Blocks.
inline void add_account_payments(booking_update& update,
                                 order_store& orders,
                                 stored_booking const& booking) {
  for (auto const& part : agency_payments_of(orders, booking)) {
    if (!is_billed_payment(part.payment)) update.paid_by_agency += part.amount;
  }
  for (auto const& line : booking.money) {
    if (is_charge_to_account(orders, line)) update.charged[line.order] += line.amount;
  }
}

}  // namespace chepiao
