#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "agency/host/turn.h"

namespace chepiao::host {

// What a refund of this passenger takes: their tickets, without the used ones if they have others.
std::vector<pnr_ticket> unused_tickets_of(turn const&, pnr_booking const&, std::size_t person);

// Says how much of a refund reaches the agency, if others paid a part: a voucher, or the passenger
// at a counter.
void add_agency_share(quote_view const&, page&);

// Requires at least one ticket.
refund_tickets refund_of(pnr const&, std::span<pnr_ticket const>);

// Gives tickets of the booking back at what that costs now, once under the session's key. Nothing
// is told of the cost when it had been done before.
asked<std::optional<quote_view>> give_back(turn const&,
                                           pnr const&,
                                           std::vector<pnr_ticket> tickets,
                                           std::string_view verb);

}  // namespace chepiao::host
