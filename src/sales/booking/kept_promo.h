#pragma once

#include <optional>
#include <vector>

#include "sales/booking/book.h"

namespace chepiao {

// The promo discount that tickets take along when they are changed or moved.

// The part of their orders' discount that falls on these tickets; nothing if they have none.
std::optional<promo_use> promo_share(book const&, ticket_set const&);

// The same part, to be added to their prices to find the fares that their bundle discounts are a
// share of.
minor_units promo_after_bundles(book const&, ticket_set const&);

// Takes it off the new tickets, if the code covers their travel days and the booking still reaches
// its minimum: a percentage of the new fares, or the old tickets' share of an amount. The code was
// redeemed with the first order, so its period of sale and its limits no longer matter.
std::optional<promo_use> keep_promo(book const&,
                                    ticket_set const& replaced,
                                    std::vector<held_ticket>& tickets);

}  // namespace chepiao
