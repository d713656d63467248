#include "sales/booking/decide.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/own_order.h"

namespace chepiao {

result<outcome> decide(book const& b, sale const& s, cancel_order const& asked, instant now) {
  auto const slot = TRY(own_order(b, asked.order, asked.account));
  auto const& o = b.order(slot);
  if (o.status == order_status::expired) return refuse(refusal_code::hold_expired);
  if (auto const* const waits = b.waitlist().find(slot); waits != nullptr && waits->queued) {
    if (now >= waits->ends_at) return refuse(refusal_code::not_cancellable);
    return outcome{.events = {order_cancelled{o.id}},
                   .answer = recorded_result{.order = o.id, .status = order_status::cancelled}};
  }
  auto const unpaid = o.status == order_status::reserved || o.status == order_status::init;
  if (!unpaid) return refuse(refusal_code::not_cancellable);
  if (now >= o.expires_at()) return refuse(refusal_code::hold_expired);
  auto const fifths = cancellation_fifths(b, o);
  return outcome{.events = {order_cancelled{
                     .order = o.id, .counted_on = s.rules.schedule.today(now), .fifths = fifths}},
                 .answer = recorded_result{.order = o.id, .status = order_status::cancelled}};
}

}  // namespace chepiao
