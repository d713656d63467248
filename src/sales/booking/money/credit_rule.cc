#include "sales/booking/money/credit_rule.h"

#include "sales/booking/orders/booking_orders.h"
#include "sales/event/tender_names.h"

namespace chepiao {

bool allows_credit(book const& b, std::uint32_t slot) {
  for (auto const each : booking_slots(b, slot)) {
    for (auto const id : b.payments().funders_of(b.order(each).id)) {
      auto const& paid = *b.payments().find(id);
      // A travel warrant may be somebody else's money, and a voucher is its bearer's.
      if (paid.method == payment_method::counter && is_operator_tender(paid.reference)) {
        return false;
      }
      // Only a refund to the payment waits for a dispute and deducts what the buyer already has.
      if (paid.withdrawn() > paid.covered) return false;
    }
  }
  return true;
}

}  // namespace chepiao
