#pragma once

#include <vector>

#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// What a change of tickets would lead to.
struct change_plan {
  exchange replaces;
  std::vector<leg_place> places;
  minor_units credit{};                       // what the old tickets are worth
  instant pay_by{};                           // before either journey begins
  quote_view cost;                            // with the new tickets
  std::vector<discount_returned> restored{};  // only where nothing is to pay
  std::vector<std::uint8_t> fee_free{};       // the new tickets that keep that right
  std::vector<std::uint8_t> lasting{};        // those for which it outlasts the departure
};

// The right to a free refund or change belongs to the ride, so reissued tickets keep it.
void keep_fee_free(order_id, std::vector<std::uint8_t> const& tickets, std::vector<event>&);
void keep_lasting_right(order_id, std::vector<std::uint8_t> const& tickets, std::vector<event>&);

// Refusals, the first that holds: unknown_order; those of legs_to_replace; those
// of check_leg and fee_of_change; invalid_field (an order's id in use); those of check_company,
// check_passengers, check_connections.h, add_tickets and check_children_left; unpaid_order_exists;
// quote_outdated.
result<change_plan> plan_change(book const&, sale const&, change_tickets const&, instant now);

}  // namespace chepiao
