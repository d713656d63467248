#pragma once

#include <span>

#include "platform/base/result.h"
#include "sales/booking/state/book.h"
#include "sales/offer/rules.h"

namespace chepiao {

// How many tickets of the fare can still be sold for the departure, if `replaced` are given back.
int contingent_left(book const&, product const& fare, departure_id, ticket_set const& replaced);

// Whether contingents, limited extras and passes have room for the tickets, if the live tickets
// `replaced` are given back. A ticket may always keep what the one that it replaces has. Refusals:
// product_sold_out, extra_sold_out, pass_used_up.
result<void> check_capacity(book const&,
                            selling_rules const&,
                            std::span<held_ticket const>,
                            ticket_set const& replaced = {});

}  // namespace chepiao
