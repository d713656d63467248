#include "server/endpoint/credit_access.h"

#include <algorithm>
#include <cstdint>

#include "back_office/order_notes/correction_log.h"
#include "sales/command/counter_refusals.h"
#include "sales/read_model/agency_funding.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api {

bool has_redirected_emails(request_context const& c, order_id booking) {
  return std::ranges::count(corrections_of(c.records, booking), ticket_mask{},
                            &order_correction::tickets) > 0;
}

bool is_paid_by_agency(request_context const& c, order_id booking) {
  auto const stored = c.orders.find_booking(booking);
  return stored && !agency_payments_of(c.orders, *stored).empty();
}

result<void> check_credit_reaches_buyer(request_context const& c, refund_tickets const& refund) {
  if (!refund.as_credit) return {};
  auto const order = TRY(find_stored_order(c, refund.order, refund.account));
  if (has_redirected_emails(c, order.booking())) {
    return refuse(refusal_code::credit_not_available, "as_credit");
  }
  return {};
}

}  // namespace chepiao::api
