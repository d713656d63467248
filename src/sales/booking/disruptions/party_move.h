#pragma once

#include <optional>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

// The operator's exchange of a party's tickets on one departure. Each function gives the events of
// one record, or nothing if the party does not fit.

namespace chepiao {

using party_move = std::optional<std::vector<event>>;

// The most tickets that can be split at once, since each becomes two.
inline constexpr auto kSplitTicketsMax = book::kTicketsPerOrderMax / 2;

// For the whole ride, and only if that keeps the booking's connections.
party_move move_party(book const&, sale const&, ticket_set const&, departure_id to, instant now);

// The party stays on its departure up to the stop, and goes on from there with the other one.
// Without one, the rest of the ride is kept (kept_tickets.h), which always fits.
party_move split_party(book const&,
                       sale const&,
                       ticket_set const&,
                       stop_index at,
                       std::optional<departure_id> onward,
                       instant now);

}  // namespace chepiao
