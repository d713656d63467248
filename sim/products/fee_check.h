#pragma once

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

// A change of seats keeps all but the seat and its fee. Throws `wrong`.
void check_only_seat_changes(held_ticket const& old, held_ticket const& fresh);

}  // namespace chepiao::sim::products
