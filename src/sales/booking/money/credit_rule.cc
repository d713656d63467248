#include "sales/booking/money/credit_rule.h"

#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/event/agency_payment.h"
#include "sales/event/tender_names.h"

namespace chepiao {

// Only a refund to the payment waits for a dispute and deducts what the buyer already has.
bool allows_credit(payment_row const& paid) {
  return paid.withdrawn() <= paid.covered;
}

// A travel warrant or an agency's funds are somebody else's money, and a voucher is its bearer's.
// And credit would move a voucher's money out of the reach of a later chargeback or void.
bool allows_credit(refund_part const& paid) {
  return !is_operator_tender(paid.tender) && !is_agency_payment(paid) &&
         (paid.method != payment_method::voucher || paid.amount == minor_units{});
}

bool can_take_credit(book const& b, order_id booking) {
  auto const& blocks = b.payments().blocks();
  return blocks.empty() || (!blocks.is_void(voucher_of(booking, false)) &&
                            !blocks.is_void(voucher_of(booking, true)));
}

bool allows_credit(book const& b, std::uint32_t slot) {
  for (auto const each : booking_slots(b, slot)) {
    for (auto const& part : b.payments().parts_of(b.order(each).id)) {
      if (!allows_credit(part) || !allows_credit(*b.payments().find(part.payment))) return false;
    }
  }
  return can_take_credit(b, booking_id(b, slot));
}

}  // namespace chepiao
