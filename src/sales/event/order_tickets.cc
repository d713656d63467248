#include "sales/event/order_tickets.h"

#include <algorithm>
#include <bit>

namespace chepiao {

std::uint64_t mask_in(ticket_set const& set, order_id order) {
  auto const found = std::ranges::find(set, order, &order_tickets::order);
  return found == set.end() ? 0 : found->tickets;
}

bool has_ticket(ticket_set const& set, ticket_id ticket) {
  return (mask_in(set, ticket.order) & ticket_mask({&ticket.index, 1})) != 0;
}

void add_to(ticket_set& set, order_tickets more) {
  auto const found = std::ranges::find(set, more.order, &order_tickets::order);
  if (found != set.end()) {
    found->tickets |= more.tickets;
  } else if (more.tickets != 0) {
    set.push_back(more);
  }
}

void add_to(ticket_set& set, std::span<ticket_id const> more) {
  for (auto const& each : more) {
    add_to(set, order_tickets{each.order, ticket_mask({&each.index, 1})});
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

std::uint64_t ticket_mask(std::span<std::uint8_t const> indices) {
  auto mask = std::uint64_t{0};
  for (auto const index : indices) {
    mask |= index < 64 ? std::uint64_t{1} << index : 0;
  }
  return mask;
}

std::vector<std::uint8_t> ticket_indices(std::uint64_t mask) {
  auto out = std::vector<std::uint8_t>{};
  for (; mask != 0; mask &= mask - 1) {
    out.push_back(static_cast<std::uint8_t>(std::countr_zero(mask)));
  }
  return out;
}

}  // namespace chepiao
