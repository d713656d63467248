#pragma once

#include <span>
#include <vector>

#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// The lap tickets of an infant who joins the adult whose tickets `replaced` are: one for each leg,
// on the adult's terms, so that the two can be changed together. `reissued` are the adult's new
// tickets, and `places` their legs, one for each. Refusals: invalid_field ("ticket_ids", and as
// assign_laps), too_many_lap_children, too_many_passengers, duplicate_passenger, those of
// check_passengers, and for a journey that has begun or is broken: already_checked_in, departed,
// departure_cancelled, connection_broken.
result<std::vector<held_ticket>> infant_tickets(book const&,
                                                sale const&,
                                                passenger_ref infant,
                                                ticket_set const& replaced,
                                                std::span<held_ticket const> reissued,
                                                std::span<leg_place const> places,
                                                instant now);

}  // namespace chepiao
