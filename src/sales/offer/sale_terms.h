#pragma once

#include <string_view>

#include "catalog/fare/after_sale.h"
#include "sales/offer/ticket_price.h"

// What a new ticket keeps of its sale: its price list and its refund and change terms.

namespace chepiao {

// The code by which tickets and rule sets know a fare: none for the standard fare.
std::string_view code_in_rules(product_book const&, product const& fare);

// The rule set of a ticket that is sold on this day. `product` is a pass's code, or as above. An
// operator without rules refunds in full until departure, and changes nothing.
after_sale_rules const& rules_of_sale(selling_rules const&,
                                      live_leg const&,
                                      service_day sold_on,
                                      std::string_view product);
after_sale_rules const& rules_without_set();

// A new ticket for the leg as those rules see it, without a price.
ticket_terms new_ticket_terms(timetable const&, live_leg const&);

sold_extra sold_extra_of(product const&, minor_units price);

// Writes the price, the rule set and the offer of a new ticket. Its passenger type stays.
void record_price(point_of_sale const&, ticket_price const&, held_ticket&);

// The use of a promo code by an order of these tickets; nothing if it takes nothing off.
std::optional<promo_use> promo_use_of(std::span<held_ticket const>);

}  // namespace chepiao
