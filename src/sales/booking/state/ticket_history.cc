// What each ticket was sold as, and what has become of it.

#include "sales/booking/state/ticket_history.h"

#include <cstddef>
#include <utility>

#include "sales/booking/state/book.h"
#include "sales/event/serves_leg.h"

namespace chepiao {
namespace {

leg_facts leg_or_unknown(route_part const& part) {
  auto const* const run = part.route.run.get();
  if (run == nullptr || std::to_underlying(part.to) >= run->stops.size()) {
    return {.departure = part.departure, .numbers = {}, .kind = {}, .from = {}, .to = {}};
  }
  return leg_of(part.departure, *run, part.route.day_start, part.from, part.to);
}

std::uint32_t slot_of_ticket(order_row const& o, std::size_t index) {
  return o.first_ticket + static_cast<std::uint32_t>(index);
}

}  // namespace

route_part book::present_part(ticket_row const& t) const {
  auto const& row = departure(t);
  return {.departure = row.id, .route = row.route, .from = t.from, .to = t.to};
}

ticket_history const* book::find_history(std::uint32_t ticket) const {
  auto const at = histories_.find(ticket);
  return at == histories_.end() ? nullptr : &at->second;
}

ticket_history& book::history_of(std::uint32_t ticket) {
  auto const [at, is_new] = histories_.try_emplace(ticket);
  if (is_new) {
    at->second.sold = at->second.latest = present_part(tickets_[ticket]);
  }
  return at->second;
}

// To be called before the departure gets another route, for all its tickets, gone ones included.
void book::keep_history(std::uint32_t departure) {
  for (auto const slot : departures_[departure].orders) {
    auto const& o = orders_[slot];
    for (auto i = std::uint32_t{0}; o.used && i < o.tickets; ++i) {
      if (ticket(o, i).departure == departure) {
        history_of(o.first_ticket + i);
      }
    }
  }
}

// Of a ticket that is held or sold.
bool book::is_not_run(std::uint32_t ticket) const {
  auto const& t = tickets_[ticket];
  auto const& row = departure(t);
  auto const* const history = t.place == ticket_place::none ? find_history(ticket) : nullptr;
  if (history == nullptr || history->latest.route.run == row.route.run || !row.route.run) {
    return !row.carries(t.from, t.to);
  }
  // It lost its place in a revision, so its stop indices are those of an earlier route.
  return !serves_leg(*row.route.run, row.runs_from, row.runs_to, leg_or_unknown(history->latest));
}

ticket_route book::route_of(std::uint32_t ticket, bool is_live) const {
  auto const& t = tickets_[ticket];
  auto const* const history = find_history(ticket);
  auto out =
      ticket_route{.sold = leg_or_unknown(history != nullptr ? history->sold : present_part(t))};
  if (history != nullptr) {
    if (auto latest = leg_or_unknown(history->latest); !is_same_journey(latest, out.sold)) {
      out.changed = std::move(latest);
    }
    out.status.cancelled = history->cancelled;
  }
  if (!is_live) {
    return out;
  }
  out.status.cancelled = is_not_run(ticket);
  if (auto const& status = departure(t).status;
      status != nullptr && t.place != ticket_place::none) {
    out.status.set_times(*status, t.from, t.to);
    out.status.cancelled |= status->skips_either(t.from, t.to);
    out.status.departure_platform = status->platform_at(t.from);
    out.status.arrival_platform = status->platform_at(t.to);
  }
  if (history != nullptr) {
    out.fee_free = history->fee_free;
    if (history->alternative != nullptr) {
      out.alternative = *history->alternative;
    }
  }
  return out;
}

ticket_route book::route_of(order_row const& o, std::size_t index) const {
  auto const has_tickets = o.status == order_status::reserved || o.status == order_status::ticketed;
  auto const is_live = has_tickets && (!o.has_refunds || !refunded(slot_of(o.id)).has(index));
  return route_of(slot_of_ticket(o, index), is_live);
}

bool book::is_fee_free(order_row const& o, std::size_t index) const {
  auto const* const history = find_history(slot_of_ticket(o, index));
  return history != nullptr && history->fee_free;
}

seconds book::notified_delay(order_row const& o, std::size_t index) const {
  auto const* const history = find_history(slot_of_ticket(o, index));
  return history != nullptr ? history->notified_delay : seconds{};
}

bool book::notified_missed(order_row const& o, std::size_t index) const {
  auto const* const history = find_history(slot_of_ticket(o, index));
  return history != nullptr && history->notified_missed;
}

}  // namespace chepiao
