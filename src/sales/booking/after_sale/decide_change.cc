#include <utility>

#include "sales/booking/after_sale/change_plan.h"
#include "sales/booking/decide.h"
#include "sales/booking/disruptions/returned_code.h"
#include "sales/booking/orders/opening.h"

namespace chepiao {

result<quote_view> quote(book const& b, sale const& s, change_tickets const& asked, instant now) {
  return TRY(plan_change(b, s, asked, now)).cost;
}

// One decision: whoever changes always has a seat, and never two. What costs more is done when it
// is paid for; until then the old tickets are good and the new seats are held.
result<outcome> decide(book const& b, sale const& s, change_tickets const& asked, instant now) {
  auto planned = TRY(plan_change(b, s, asked, now));
  for (auto const& place : planned.places) {
    TRY(b.halls().admits(s.rules.schedule, place.id, asked.admitted, now));
  }
  auto const paid = planned.cost.to_pay == minor_units{};
  auto out = outcome{
      .events = {},
      .answer = recorded_result{.order = asked.new_order,
                                .status = paid ? order_status::ticketed : order_status::reserved}};
  add_openings(s.rules, planned.places, out.events);
  out.events.emplace_back(order_reserved{.order = asked.new_order,
                                         .account = asked.account,
                                         .money = planned.cost.money,
                                         .expires_at = planned.pay_by,
                                         .tickets = std::move(planned.cost.tickets),
                                         .replaces = planned.replaces,
                                         .admitted = asked.admitted,
                                         .promo = planned.cost.promo});
  if (paid) {
    out.events.emplace_back(
        tickets_changed{.order = asked.new_order,
                        .credit = planned.credit,
                        .returned = planned.cost.to_return - planned.cost.restored,
                        .old_order = planned.replaces.order,
                        .others = planned.replaces.others,
                        .retaken_code = code_to_retake(b, b.slot_of(asked.order))});
    out.events.emplace_back(order_ticketed{asked.new_order});
    out.events.insert(out.events.end(), planned.restored.begin(), planned.restored.end());
  }
  keep_fee_free(asked.new_order, planned.fee_free, out.events);
  keep_lasting_right(asked.new_order, planned.lasting, out.events);
  return out;
}

}  // namespace chepiao
