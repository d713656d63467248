#pragma once

#include <span>
#include <vector>

#include "sales/event/event.h"
#include "sim/products/price_list.h"

// The laws of discounts, which compare a booking with buying its tickets directly. They go by the
// price list that each ticket records, and decision_check.cc checks that one at the sale.

namespace chepiao::sim::products {

// What the ticket's price list takes off for so many directions or passengers.
cents discount_worth(held_ticket const&, discount_kind, int parts);
// The highest discount that one of the tickets earns among them.
cents earned_discount(price_list const& today, held_ticket const&, std::span<held_ticket const>);
// What the tickets would cost as an order of their own, without a promo code.
cents price_alone(price_list const& today, std::span<held_ticket const>);

// A booking's paid tickets, and what has been settled for their discounts.
struct booking_position {
  std::vector<held_ticket> tickets;
  cents reclaimed = 0;
  cents uncollected = 0;
};

// By how much it has paid less than buying the tickets directly; negative if it has paid more.
cents shortfall_of(price_list const& today, booking_position const&);
// How far rounding a promo code's percentage can move that.
cents rounding_of(booking_position const&);

// `unknown`: some of its tickets may be free because of another leg.
enum class step_cause : std::uint8_t { buyer, excused, unknown };

// A refund, or a change of trains or seats.
struct priced_step {
  booking_position before;
  booking_position after;
  step_cause cause{};
  std::vector<held_ticket> fresh{};
  cents cost = 0;  // to the buyer; negative if money goes back
};

// No profit, no trap, and what remains costs what it would directly. Throws `wrong`.
void check_discount_laws(price_list const& today, priced_step const&);

}  // namespace chepiao::sim::products
