#include "sim/promises.h"

#include <algorithm>

#include "sim/demand.h"

namespace chepiao::sim {
namespace {

// Later statuses have higher numbers; those of one number exclude each other.
int progress_of(order_status s) {
  switch (s) {
    case order_status::init:
    case order_status::reserved:
      return 0;
    case order_status::paid:
      return 1;
    case order_status::ticketed:
    case order_status::cancelled:
    case order_status::expired:
      return 2;
    case order_status::refunded:
    case order_status::changed:
      return 3;
  }
  return 0;
}

bool may_follow(order_view const& before, order_view const& after) {
  if (before.status == after.status) {
    return true;
  }
  auto const ended =
      before.status == order_status::cancelled || before.status == order_status::expired;
  return !ended && progress_of(before.status) < progress_of(after.status);
}

bool waits(order_view const& o) {
  return o.status == order_status::init || o.status == order_status::paid;
}

bool same_ticket(held_ticket const& a, held_ticket const& b, seat_grid const& grid) {
  if (a == b || !grid.is_restocked(a.departure)) {
    return a == b;
  }
  auto placed = a;
  placed.place = b.place;
  placed.seat = b.seat;
  placed.coach = b.coach;
  placed.label = b.label;
  return placed == b;
}

bool same_tickets(order_view const& a, order_view const& b, seat_grid const& grid) {
  return std::ranges::equal(a.tickets, b.tickets, [&](auto const& one, auto const& other) {
    return same_ticket(one, other, grid);
  });
}

// An order that waited has its seats and their price when it waits no longer.
bool same_facts(order_view const& a, order_view const& b, seat_grid const& grid) {
  auto const waited = a.waits_for && waits(a) != waits(b);
  return a.account == b.account && a.created_at == b.created_at && a.expires_at == b.expires_at &&
         a.waits_for == b.waits_for && (waited || (a.total == b.total && same_tickets(a, b, grid)));
}

}  // namespace

void promises::told(order_view const& now, seat_grid const& grid) {
  auto const [at, fresh] = last_.try_emplace(now.order, now);
  if (fresh) {
    return;
  }
  demand(same_facts(at->second, now, grid), "order {} was told differently", now.order);
  // A replay tells of an earlier moment.
  if (may_follow(at->second, now) && (at->second.refunded & ~now.refunded).empty()) {
    at->second = now;
  }
}

void promises::demand_kept(engine const& e, model const& durable) const {
  for (auto const& [id, told] : last_) {
    if (durable.has_left(id)) {
      continue;
    }
    auto const now = e.find_order(id, told.account);
    demand(now.has_value(), "order {} was acknowledged and is gone", id);
    demand(same_facts(told, *now, durable.grid()), "order {} is not the one that was acknowledged",
           id);
    demand(may_follow(told, *now) && (told.refunded & ~now->refunded).empty(),
           "order {} fell back behind what was acknowledged", id);
  }
}

}  // namespace chepiao::sim
