#pragma once

#include <span>

#include "sales/booking/after_sale/replaced_legs.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/offer/ticket_price.h"

// A change that only names other seats on the same ride. It keeps the fare and its terms, does not
// count as a change, and costs only the fee for choosing a seat.

namespace chepiao {

// Not on a berth, whose level is part of its fare, and not with a change of seats on the way.
bool can_change_seat(book const&, journey_leg const&, leg_place const&);

bool is_seat_change(book const&,
                    std::span<replaced_legs const>,
                    std::span<leg_request const>,
                    std::span<leg_place const>);

// Nothing if the ticket has paid for it already, or a disruption has freed it.
std::optional<sold_extra> seat_fee_due(book const&,
                                       point_of_sale const&,
                                       ticket_id,
                                       ticket_price const&);

// Gives a new ticket all that the old one has, but its seat.
void keep_all_but_seat(
    book const&, point_of_sale const&, ticket_id old, ticket_price const&, held_ticket&);

}  // namespace chepiao
