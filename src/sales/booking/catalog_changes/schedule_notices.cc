#include "sales/booking/catalog_changes/schedule_notices.h"

#include <algorithm>
#include <chrono>

#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

bool is_far_from_sold(sale_limits const& limits, leg_facts const& sold, leg_facts const& now) {
  auto const shift = std::max(std::chrono::abs(now.from.at - sold.from.at),
                              std::chrono::abs(now.to.at - sold.to.at));
  return shift > milliseconds{0} && shift >= limits.fee_free_shift;
}

}  // namespace

order_affected schedule_notice(book const& b,
                               sale_limits const& limits,
                               std::uint32_t slot,
                               std::vector<changed_ticket> const& changed) {
  auto const& o = b.order(slot);
  auto out = order_affected{.order = o.id,
                            .change = order_change::schedule_changed,
                            .tickets = {},
                            .fee_free = {},
                            .notifies = !b.catalog().notified.contains(slot)};
  for (auto const& [index, leg] : changed) {
    out.tickets.push_back(index);
    if (is_far_from_sold(limits, b.route_of(o, index).sold, leg)) {
      out.fee_free.push_back(index);
    }
  }
  return out;
}

std::vector<order_affected> protect_retimed(
    book const& b, sale const& s, std::uint32_t slot, future_times const& times, instant now) {
  if (!may_have_connections(b, slot)) return {};
  auto orders = booking_orders(b, slot);
  for (auto& order : orders) {
    auto const all = ticket_mask::first(b.order(order.order).tickets);
    for (auto const i : ticket_indices(all & ~order.refunded)) {
      auto& route = order.routes[i];
      if (auto const future = times(b.ticket({order.order, i}))) {
        route.changed = leg_facts{route.current()};
        route.changed->from.at = future->departs;
        route.changed->to.at = future->arrives;
      } else {  // its move or refund protects the rest
        route.status.cancelled = true;
        route.fee_free = false;
      }
    }
  }
  // Other departures may not have followed the version yet.
  return protect_journeys(b, s, orders, now, next_trains::not_offered);
}

}  // namespace chepiao
