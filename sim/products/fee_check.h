#pragma once

#include <span>

#include "sim/products/model.h"

// The model's rules for refunds and changes of tickets that no disruption has touched.

namespace chepiao::sim::products {

// Throws `wrong` for a ticket that is not refundable.
cents refund_fee_of(sold_ticket const&);

struct change_fees {
  cents fee = 0;
  cents difference_fee = 0;
  cents forfeit = 0;  // of the new ticket
};
change_fees fees_of_change(sold_ticket const& old, held_ticket const& fresh);
change_fees fees_of_extras(sold_ticket const& old, held_ticket const& fresh);

// A change of trains keeps the extras, and a change of extras keeps all else. Throws `wrong`.
void check_extras_follow(held_ticket const& old, held_ticket const& fresh, bool keeps_places);

bool is_same_way(held_ticket const& old, held_ticket const& fresh);

// The least by which a booking's live tickets have more discount than they would get by themselves.
cents unearned_discounts(price_list const& sold_from, std::span<sold_ticket const> live);

}  // namespace chepiao::sim::products
