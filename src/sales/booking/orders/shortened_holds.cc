#include "sales/booking/orders/shortened_holds.h"

#include <algorithm>
#include <cstdint>
#include <map>

#include "sales/booking/state/recorded_route.h"
#include "sales/offer/live_leg.h"

namespace chepiao {

std::vector<order_affected> shortened_holds(book const& b,
                                            sale const& s,
                                            departure_row const& row,
                                            order_change change,
                                            new_departure_time const& departs,
                                            instant now) {
  if (recorded_route(row) == nullptr) return {};
  auto deadlines = std::map<std::uint32_t, instant>{};  // by slot
  for (auto const each : b.live_tickets_on(row)) {
    auto const& order = b.order(each.order);
    auto const& ticket = b.ticket(order, each.index);
    if (order.status != order_status::reserved || ticket.place == ticket_place::none) continue;
    auto const is = departs(ticket);
    if (!is) continue;
    auto const was = recorded_departure(row, ticket.from) + announced_delay(&row, ticket.from);
    auto const deadline =
        std::max(now, moved_hold_deadline(s.rules.limits, order.expires_at(), was, *is));
    if (deadline < order.expires_at()) {
      auto& earliest = deadlines.try_emplace(each.order, deadline).first->second;
      earliest = std::min(earliest, deadline);
    }
  }
  auto out = std::vector<order_affected>{};
  out.reserve(deadlines.size());
  for (auto const& [slot, deadline] : deadlines) {
    out.push_back({.order = b.order(slot).id,
                   .change = change,
                   .tickets = {},
                   .fee_free = {},
                   .notifies = false,
                   .pay_by = deadline});
  }
  return out;
}

}  // namespace chepiao
