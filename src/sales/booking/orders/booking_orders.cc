#include "sales/booking/orders/booking_orders.h"

#include <algorithm>
#include <string>

namespace chepiao {
namespace {

// Also ends a cycle in a damaged snapshot.
constexpr auto kBookingDepthMax = 1024;

}  // namespace

order_id booking_id(book const& b, std::uint32_t slot) {
  auto first = b.order(slot).id;
  for (auto depth = 0; depth < kBookingDepthMax && slot != book::kNone; ++depth) {
    auto const* const change = b.changes().find(slot);
    if (change == nullptr) break;
    first = change->old_order;
    slot = b.slot_of(first);
  }
  return first;
}

std::vector<std::uint32_t> booking_slots(book const& b, std::uint32_t slot) {
  auto const first = booking_id(b, slot);
  auto out = std::vector<std::uint32_t>{};
  auto const add_changes_of = [&](order_id old) {
    for (auto const change : b.changes().changes_of(old)) {
      if (!b.order(change).is_abandoned() && b.order(change).id != first) out.push_back(change);
    }
  };
  // Earlier releases dropped a changed order before the rest of its booking.
  if (auto const root = b.slot_of(first); root != book::kNone) {
    out.push_back(root);
  } else {
    add_changes_of(first);
  }
  for (auto next = std::size_t{0}; next < out.size();) {
    add_changes_of(b.order(out[next++]).id);
  }
  return out;
}

std::vector<order_view> booking_orders(book const& b, std::uint32_t slot) {
  auto out = std::vector<order_view>{};
  for (auto const each : booking_slots(b, slot)) {
    out.push_back(b.view(each, b.order(each).status, b.refunded(each)));
    out.back().checked_in = b.checked_in(each);
  }
  return out;
}

std::vector<travel_plan> booking_plans(book const& b, sale const& s, std::uint32_t slot) {
  return travel_plans(booking_orders(b, slot), s.rules.schedule, s.rules.limits);
}

bool may_have_connections(book const& b, std::uint32_t slot) {
  auto const& o = b.order(slot);
  return b.changes().find(slot) != nullptr ||
         (o.tickets > 0 && b.ticket(o, 0).leg != b.ticket(o, o.tickets - 1U).leg);
}

std::vector<std::uint32_t> ticket_slots(book const& b, ticket_set const& tickets) {
  auto const ids = ticket_ids_in(tickets);
  auto out = std::vector<std::uint32_t>(ids.size());
  std::ranges::transform(ids, out.begin(),
                         [&](ticket_id id) { return b.order(id.order).first_ticket + id.index; });
  return out;
}

result<ticket_set> tickets_of_booking(book const& b,
                                      std::uint32_t slot,
                                      std::span<ticket_id const> tickets) {
  auto const members = booking_slots(b, slot);
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    auto const own = std::ranges::find(members, b.slot_of(tickets[i].order));
    if (own == members.end() || tickets[i].index >= b.order(*own).tickets) {
      return refuse(refusal_code::unknown_ticket, "ticket_ids[" + std::to_string(i) + "]");
    }
  }
  auto out = ticket_set{};
  add_to(out, tickets);
  return out;
}

}  // namespace chepiao
