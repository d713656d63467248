#pragma once

#include <span>
#include <vector>

#include "platform/base/ids.h"
#include "sales/event/ticket_mask.h"

namespace chepiao {

// Some tickets of one order.
struct order_tickets {
  order_id order;
  ticket_mask tickets{};
  friend bool operator==(order_tickets const&, order_tickets const&) = default;
};

// Tickets of several orders: each order once, with at least one ticket.
using ticket_set = std::vector<order_tickets>;

ticket_mask mask_in(ticket_set const&, order_id);
bool has_ticket(ticket_set const&, ticket_id);
void add_to(ticket_set&, order_tickets);  // nothing for an empty mask
void add_to(ticket_set&, std::span<ticket_id const>);
std::vector<ticket_id> ticket_ids_in(ticket_set const&);
// `first`, unless it has no tickets, and then `others`.
ticket_set ticket_set_of(order_tickets first, ticket_set const& others);

}  // namespace chepiao
