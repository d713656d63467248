#include <algorithm>

#include "sales/booking/after_sale/linked_tickets.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/check_in_window.h"

namespace chepiao {
namespace {

// Does the run still have a place for it?
bool is_carried(departure_row const& d, ticket_row const& t) {
  return d.serves(t.from, t.to) && t.place != ticket_place::none;
}

// Can it have been this departure that somebody went to? Yes if its route is unknown.
bool is_time_to_board(departure_row const& d, ticket_row const& t, instant at) {
  auto const* const run = d.route.run.get();
  if (run == nullptr || std::to_underlying(t.to) >= run->stops.size()) {
    return true;
  }
  auto const last = static_cast<stop_index>(run->stops.size() - 1);
  auto const departs =
      d.route.day_start + seconds{run->stops[std::to_underlying(t.from)].departs_s};
  auto const ends =
      d.route.day_start + seconds{run->stops.back().arrives_s} +
      (d.status ? std::max(d.status->delay_at(t.from), d.status->delay_at(last)) : seconds{0});
  return departs - kCheckInOpens <= at && at < ends + kCheckInCloses;
}

}  // namespace

result<outcome> decide(book const& b, sale const&, check_in const& asked, instant now) {
  auto const slot = TRY(any_order(b, asked.order));
  auto const& o = b.order(slot);
  if (asked.ticket >= o.tickets) return refuse(refusal_code::unknown_ticket);
  auto const gone = b.refunded(slot);
  if (gone.has(asked.ticket)) return refuse(refusal_code::already_refunded);
  if (o.status != order_status::ticketed) return refuse(refusal_code::unknown_ticket);
  // Who changes seats on the way has a ticket for each part, and is one passenger.
  auto const parts = with_linked(b, o, ticket_bit(asked.ticket)) & ~gone;
  if ((b.checked_in(slot) & parts).any()) return refuse(refusal_code::already_checked_in);
  if ((b.changes().changing_tickets(o.id) & parts).any()) {
    return refuse(refusal_code::change_pending);
  }
  auto const& t = b.ticket(o, asked.ticket);
  auto const& d = b.departure(t);
  if (!d.stock) return refuse(refusal_code::check_in_closed);
  if (!is_carried(d, t)) return refuse(refusal_code::departure_cancelled);
  auto const seen_at = asked.seen_at == instant{} ? now : asked.seen_at;
  if (seen_at > now) return refuse(refusal_code::invalid_field, "seen_at");
  if (!is_time_to_board(d, t, seen_at)) {
    return refuse(refusal_code::check_in_closed);
  }
  auto out = outcome{
      .events = {}, .answer = recorded_result{.order = o.id, .status = o.status, .refunded = gone}};
  visit_tickets(parts, [&](std::uint8_t ticket) {
    out.events.emplace_back(ticket_checked_in{.departure = d.id,
                                              .order = o.id,
                                              .ticket = ticket,
                                              .seen_at = seen_at,
                                              .staff = asked.staff});
  });
  return out;
}

result<outcome> decide(book const& b, sale const&, undo_check_in const& request, instant) {
  auto const slot = TRY(any_order(b, request.order));
  auto const& o = b.order(slot);
  if (request.ticket >= o.tickets) return refuse(refusal_code::unknown_ticket);
  auto const gone = b.refunded(slot);
  if (gone.has(request.ticket)) return refuse(refusal_code::already_refunded);
  if (o.status != order_status::ticketed) return refuse(refusal_code::unknown_ticket);
  auto const& departure = b.departure(b.ticket(o, request.ticket));
  // Of an order's 255 idempotency keys, the rest are kept for its check-ins and refunds.
  constexpr auto kKeysMax = 160;
  if (!departure.stock || o.keys() >= kKeysMax) return refuse(refusal_code::check_in_closed);
  auto out = outcome{
      .events = {}, .answer = recorded_result{.order = o.id, .status = o.status, .refunded = gone}};
  auto const linked = with_linked(b, o, ticket_bit(request.ticket));
  visit_tickets(linked & b.checked_in(slot) & ~gone, [&](std::uint8_t ticket) {
    out.events.emplace_back(check_in_undone{
        .departure = departure.id, .order = o.id, .ticket = ticket, .staff = request.staff});
  });
  return out;
}

}  // namespace chepiao
