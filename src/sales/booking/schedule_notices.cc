#include "sales/booking/schedule_notices.h"

#include <algorithm>
#include <chrono>

#include "sales/booking/lost_tickets.h"

namespace chepiao {
namespace {

struct connecting_ticket {
  std::uint8_t index = 0;
  ticket_row row;
  journey_times sold;
  journey_times future;
};

// Empty for an order with one leg.
std::vector<connecting_ticket> connecting_tickets(book const& b,
                                                  std::uint32_t slot,
                                                  future_times const& times) {
  auto const& o = b.order(slot);
  auto out = std::vector<connecting_ticket>{};
  if (b.ticket(o, 0).leg == b.ticket(o, o.tickets - 1U).leg) {
    return out;
  }
  auto const gone = b.refunded(slot);
  for (auto i = std::uint8_t{0}; i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    auto const future = (gone & ticket_bit(i)) == 0 ? times(t) : std::nullopt;
    if (future) {
      auto const sold = b.route_of(o, i).sold;
      out.push_back({.index = i, .row = t, .sold = {sold.from.at, sold.to.at}, .future = *future});
    }
  }
  return out;
}

bool is_connection_broken(sale_limits const& limits,
                          connecting_ticket const& feeder,
                          connecting_ticket const& onward) {
  auto const sold_gap = onward.sold.departs - feeder.sold.arrives;
  // A connection that was sold with less than the usual time is kept with that much.
  return feeder.row.document == onward.row.document &&
         feeder.row.departure != onward.row.departure && sold_gap >= milliseconds{0} &&
         onward.future.departs - feeder.future.arrives <
             std::min<milliseconds>(limits.connection_min, sold_gap);
}

}  // namespace

bool is_far_from_sold(sale_limits const& limits, leg_facts const& sold, leg_facts const& now) {
  auto const shift = std::max(std::chrono::abs(now.from.at - sold.from.at),
                              std::chrono::abs(now.to.at - sold.to.at));
  return shift > milliseconds{0} && shift >= limits.fee_free_shift;
}

order_affected schedule_notice(book const& b,
                               sale_limits const& limits,
                               std::uint32_t slot,
                               std::vector<changed_ticket> const& changed,
                               future_times const& times) {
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
  auto const all = connecting_tickets(b, slot, times);
  auto const is_broken = std::ranges::any_of(all, [&](connecting_ticket const& feeder) {
    return std::ranges::any_of(all, [&](connecting_ticket const& onward) {
      return is_connection_broken(limits, feeder, onward);
    });
  });
  if (is_broken) {
    out.fee_free.resize(all.size());
    std::ranges::transform(all, out.fee_free.begin(), &connecting_ticket::index);
  }
  return out;
}

}  // namespace chepiao
