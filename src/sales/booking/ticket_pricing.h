#pragma once

#include <span>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "sales/booking/book.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/rules.h"

// Turns tickets at the standard fare into what is sold. The steps are always in this order: the
// fare product or pass, discounts (bundle_discounts.h), a promo code, and extras.

namespace chepiao {

// A sale whose tickets are being priced.
struct pricing {
  book const& state;
  selling_rules const& rules;
  std::span<leg_place const> places;  // by the tickets' leg
  sales_channel channel{};
  instant now;

  // False for the later parts of a leg on which the passenger changes seats. What is charged or
  // counted once for a leg is on its first part.
  bool begins_leg(held_ticket const& t) const { return t.from == places[t.leg].stops.from; }
};

std::string_view channel_name(sales_channel);
product_ride ride_of(timetable const&, leg_place const&);
bool is_offered_for(pricing const&, product const&, held_ticket const&);
rule_set_id rules_for(pricing const&, held_ticket const&, std::string_view product);

// The fare of this code, or the default one for none. Refusal: unknown_product.
result<product const*> find_fare(product_book const&,
                                 std::string_view code,
                                 std::string const& field);
// Gives the ticket the fare's price, name and after-sale rules. It does not check conditions.
void set_fare(pricing const&, product const&, held_ticket&);

// The fares and passes that a new order asks for. Refusals: unknown_product, product_not_offered,
// pass_not_valid (for none of the legs).
result<void> set_fares(pricing const&,
                       std::span<leg_request const>,
                       std::span<passenger_ref const>,
                       std::span<held_ticket>);

// Adds a unit of an extra, and its price.
void add_extra(held_ticket&, sold_extra);
sold_extra extra_at_current_price(pricing const&, product const&, held_ticket const&);
// Adds the fee for a named seat, if there is one.
void add_seat_fee(pricing const&, held_ticket&);

// The extras that are requested for the ticket's leg, checked and priced; the choice of a seat is
// not among them. A unit that is in `owned` keeps its price and needs no check. Refusals, for
// `field`: unknown_product, product_not_offered, too_many_extras.
result<void> add_extras(pricing const&,
                        std::span<extra_request const>,
                        std::span<sold_extra const> owned,
                        std::string const& field,
                        held_ticket&);

}  // namespace chepiao
