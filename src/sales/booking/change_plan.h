#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/book.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/event/event.h"

namespace chepiao {

// What a change of tickets would lead to.
struct change_plan {
  std::uint64_t old_tickets = 0;  // bit by bit
  leg_place place;
  std::vector<held_ticket> tickets;
  minor_units credit{};  // what the old tickets are worth
  minor_units change_fee{};
  minor_units difference_fee{};
  instant pay_by{};  // before either journey begins
  quote_view cost;
};

// Refusals, the first that holds: unknown_order, not_changeable (no tickets, or none that rules
// allow to be changed), already_refunded, quote_expired, unknown_ticket, invalid_field (tickets
// that do not belong together, an order's id in use), change_pending; those of check_leg and
// cost_of_change, check_company, check_passengers, add_tickets and check_children_left;
// unpaid_order_exists; quote_outdated.
result<change_plan> plan_change(book const&, sale const&, change_tickets const&, instant now);

}  // namespace chepiao
