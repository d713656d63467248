#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// Some tickets of one order.
struct order_tickets {
  order_id order;
  std::uint64_t tickets = 0;  // bit i: ticket i
  friend bool operator==(order_tickets const&, order_tickets const&) = default;
};

// Tickets of several orders: each order once, with at least one ticket.
using ticket_set = std::vector<order_tickets>;

std::uint64_t mask_in(ticket_set const&, order_id);
bool has_ticket(ticket_set const&, ticket_id);
void add_to(ticket_set&, order_tickets);  // nothing for an empty mask
void add_to(ticket_set&, std::span<ticket_id const>);
std::vector<ticket_id> ticket_ids_in(ticket_set const&);
// `first`, unless it has no tickets, and then `others`.
ticket_set ticket_set_of(order_tickets first, ticket_set const& others);

std::uint64_t ticket_mask(std::span<std::uint8_t const> indices);
std::vector<std::uint8_t> ticket_indices(std::uint64_t mask);  // rising

}  // namespace chepiao
