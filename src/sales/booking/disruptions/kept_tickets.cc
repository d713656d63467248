#include "sales/booking/disruptions/kept_tickets.h"

#include "sales/booking/disruptions/lost_tickets.h"

namespace chepiao {

order_affected keep_tickets(order_tickets part, bool notifies) {
  auto const tickets = ticket_indices(part.tickets);
  return {.order = part.order,
          .change = order_change::not_running,
          .tickets = tickets,
          .fee_free = tickets,
          .notifies = notifies,
          .is_kept = true};
}

ticket_set kept_tickets_on(book const& b, departure_row const& row) {
  auto out = ticket_set{};
  if (!b.has_ticket_histories()) return out;  // spares most departures the look-ups
  for (auto const each : b.live_tickets_on(row)) {
    if (auto const& o = b.order(each.order); b.rights_of(o, each.index).is_kept) {
      add_to(out, order_tickets{o.id, ticket_bit(each.index)});
    }
  }
  return out;
}

std::vector<event> refund_kept_tickets(book const& b,
                                       sale const& s,
                                       departure_row const& row,
                                       instant now) {
  auto const kept = kept_tickets_on(b, row);
  if (kept.empty()) return {};
  if (b.changes().is_changing(kept.front().order)) {
    return {cancel_hold(b, b.changes().changing_to(kept.front().order))};
  }
  return refund_lost_tickets(b, s, {kept.front()}, now).events;
}

}  // namespace chepiao
