#include <algorithm>
#include <tuple>

#include "platform/base/check.h"
#include "sales/booking/disruptions/operator_moves.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/sandbox_orders.h"
#include "sales/booking/state/book.h"

namespace chepiao {

std::vector<boarding_view> book::boarding(departure_id id) const {
  auto const departure = slot_of(id);
  CHECK(departure != kNone);
  auto const& there = departures_[departure];
  auto slots = there.orders;
  std::ranges::sort(slots);
  slots.erase(std::ranges::unique(slots).begin(), slots.end());
  auto out = std::vector<boarding_view>{};
  for (auto const slot : slots) {
    auto const& o = orders_[slot];
    if (!o.used || o.status != order_status::ticketed) {
      continue;
    }
    auto const without = refunded(slot) | exchanges_.changing_tickets(o.id);
    for (auto i = std::uint8_t{0}; i < o.tickets; ++i) {
      auto const& t = ticket(o, i);
      auto const boards = !without.has(i) && t.departure == departure &&
                          t.place != ticket_place::none && there.serves(t.from, t.to);
      if (boards) {
        auto const& names = printed_[t.printed()];
        out.push_back({.ticket = {.order = o.id, .index = i},
                       .passenger = t.type,
                       .place_class = t.place_class,
                       .place = t.place,
                       .from = t.from,
                       .to = t.to,
                       .coach = names.coach,
                       .label = names.label,
                       .checked_in = t.checked_in,
                       .is_test = is_test_order(*this, slot, o.status),
                       .offer = offer(t),
                       .moved_from = tickets_moved_to(*this, {o.id, i}),
                       .booking = booking_id(*this, slot)});
      }
    }
  }
  std::ranges::sort(out, {}, [](boarding_view const& b) {
    return std::tie(b.coach, b.label, b.from, b.ticket.order.high, b.ticket.order.low,
                    b.ticket.index);
  });
  return out;
}

}  // namespace chepiao
