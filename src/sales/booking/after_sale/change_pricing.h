#pragma once

#include <span>

#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/change_plan.h"
#include "sales/booking/after_sale/replaced_legs.h"

namespace chepiao {

// A change whose legs and passengers are checked.
struct checked_change {
  change_tickets const& request;
  std::span<replaced_legs const> old;
  std::span<passenger_ref const> party;  // in the same order
  std::span<leg_request const> legs;
  ticket_set const& given_back;
  ticket_set const& replaced;  // those, and the lost tickets
  ticket_terms route;          // the new one, without a price
};

// Prices the booking that results, and settles the difference. The plan has its places, its credit,
// a line for each passenger, and the new tickets leg by leg at the standard fare. It gets their
// prices and the fees. Refusals: those of changed_products and fee_of_change, and change_pending.
result<void> price_change(book const&, booking_prices&, checked_change const&, change_plan&);

}  // namespace chepiao
