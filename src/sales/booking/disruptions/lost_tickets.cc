#include "sales/booking/disruptions/lost_tickets.h"

#include <algorithm>
#include <iterator>

#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/linked_tickets.h"
#include "sales/booking/disruptions/returned_code.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

// Do all grown-ups of the leg lose their places, of those who still travel?
bool is_left_by_all(book const& b, std::uint32_t slot, std::uint8_t leg, ticket_mask lost) {
  auto const& o = b.order(slot);
  auto const gone = b.refunded(slot);
  auto leaves = false;
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if (!gone.has(i) && t.leg == leg && t.type != passenger_type::child) {
      if (!lost.has(i)) {
        return false;
      }
      leaves = true;
    }
  }
  return leaves;
}

// Children go with those who bring them: none travels on alone.
ticket_mask with_children(book const& b, std::uint32_t slot, ticket_mask lost) {
  auto const& o = b.order(slot);
  auto const gone = b.refunded(slot);
  auto all = lost;
  for (auto i = std::size_t{0}; lost.any() && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    if (t.type == passenger_type::child && ((gone | all) & ticket_bit(i)).empty() &&
        is_left_by_all(b, slot, t.leg, lost)) {
      all.add(i);
    }
  }
  return all;
}

}  // namespace

ticket_mask with_companions(book const& b, std::uint32_t slot, ticket_mask lost) {
  return with_children(b, slot, with_linked(b, b.order(slot), lost));
}

order_cancelled cancel_hold(book const& b, std::uint32_t slot) {
  return {
      .order = b.order(slot).id, .counted_on = {}, .fifths = 0, .cause = refund_cause::disruption};
}

lost_refund refund_lost_tickets(book const& b, sale const& s, ticket_set const& lost, instant now) {
  auto const slot = b.slot_of(lost.front().order);
  auto out = lost_refund{};
  for (auto const& part : lost) {
    out.events.emplace_back(tickets_refunded{.order = part.order,
                                             .tickets = ticket_indices(part.tickets),
                                             .amount = b.worth({part}),
                                             .cause = refund_cause::disruption});
  }
  auto prices = booking_prices{b, s, slot, operator_sale(s, now)};
  auto step = prices.step(lost, lost);
  step.is_excused = true;
  auto const settled = settle(step);
  auto& last = std::get<tickets_refunded>(out.events.back());
  last.uncollected = settled.uncollected;
  last.returned_code = code_to_return(b, s, slot, lost);
  std::ranges::move(prices.return_reclaimed(settled.restored, refund_cause::disruption),
                    std::back_inserter(out.events));
  // A code comes back with the booking's last ticket, whichever order has its discount.
  auto const orders = booking_slots(b, slot);
  auto const has_code = [&](std::uint32_t each) { return b.promos().use_of(each).has_value(); };
  out.changes_booking = step.reclaimed + step.uncollected != minor_units{} ||
                        (orders.size() > 1 && std::ranges::any_of(orders, has_code));
  return out;
}

}  // namespace chepiao
