#include <utility>

#include "sales/booking/change_plan.h"
#include "sales/booking/decide.h"
#include "sales/booking/opening.h"
#include "sales/booking/wanted_tickets.h"

namespace chepiao {

result<quote_view> quote(book const& b, sale const& s, change_tickets const& asked, instant now) {
  return TRY(plan_change(b, s, asked, now)).cost;
}

// One decision: whoever changes always has a seat, and never two. What costs more is done when it
// is paid for; until then the old tickets are good and the new seats are held.
result<outcome> decide(book const& b, sale const& s, change_tickets const& asked, instant now) {
  auto planned = TRY(plan_change(b, s, asked, now));
  TRY(b.halls().admits(s.rules.schedule, asked.leg.departure, asked.admitted, now));
  auto replaces = exchange{.order = asked.order,
                           .tickets = {},
                           .fee = planned.change_fee,
                           .difference_fee = planned.difference_fee};
  visit_tickets(planned.old_tickets,
                [&](std::uint8_t index) { replaces.tickets.push_back(index); });
  auto const paid = planned.cost.to_pay == minor_units{};
  auto out = outcome{
      .events = {},
      .answer = recorded_result{.order = asked.new_order,
                                .status = paid ? order_status::ticketed : order_status::reserved}};
  if (planned.place.opened == nullptr) {
    out.events.emplace_back(opening_of(s.rules, planned.place));
  }
  out.events.emplace_back(order_reserved{.order = asked.new_order,
                                         .account = asked.account,
                                         .money = planned.cost.money,
                                         .expires_at = planned.pay_by,
                                         .tickets = std::move(planned.tickets),
                                         .replaces = std::move(replaces),
                                         .admitted = asked.admitted});
  if (paid) {
    out.events.emplace_back(tickets_changed{.order = asked.new_order,
                                            .credit = planned.credit,
                                            .returned = planned.cost.to_return,
                                            .old_order = asked.order});
    out.events.emplace_back(order_ticketed{asked.new_order});
  }
  return out;
}

}  // namespace chepiao
