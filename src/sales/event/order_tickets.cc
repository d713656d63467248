#include "sales/event/order_tickets.h"

#include <algorithm>

namespace chepiao {

ticket_mask mask_in(ticket_set const& set, order_id order) {
  auto const found = std::ranges::find(set, order, &order_tickets::order);
  return found == set.end() ? ticket_mask{} : found->tickets;
}

bool has_ticket(ticket_set const& set, ticket_id ticket) {
  return mask_in(set, ticket.order).has(ticket.index);
}

void add_to(ticket_set& set, order_tickets more) {
  auto const found = std::ranges::find(set, more.order, &order_tickets::order);
  if (found != set.end()) {
    found->tickets |= more.tickets;
  } else if (more.tickets.any()) {
    set.push_back(more);
  }
}

void add_to(ticket_set& set, std::span<ticket_id const> more) {
  for (auto const& each : more) {
    add_to(set, order_tickets{each.order, ticket_bit(each.index)});
  }
}

std::vector<ticket_id> ticket_ids_in(ticket_set const& set) {
  auto out = std::vector<ticket_id>{};
  for (auto const& each : set) {
    for (auto const index : ticket_indices(each.tickets)) {
      out.push_back({.order = each.order, .index = index});
    }
  }
  return out;
}

ticket_set ticket_set_of(order_tickets first, ticket_set const& others) {
  auto out = ticket_set{};
  add_to(out, first);
  out.insert(out.end(), others.begin(), others.end());
  return out;
}

}  // namespace chepiao
