#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sales/booking/state/book.h"

// The tickets that the operator has exchanged for others. Their barcodes stay good.

namespace chepiao {

// The id of the order that replaces these tickets, and whose first ticket is for `to`. Nobody
// guesses it who does not know the old order's, and it tells a move from a buyer's change.
order_id moved_id(order_id old, ticket_mask tickets, departure_id to);

bool is_operator_move(book const&, std::uint32_t slot);

// The tickets that were moved to this one, through any number of moves.
std::vector<ticket_id> tickets_moved_to(book const&, ticket_id);

// The live ticket that a barcode of `shown` stands for on that departure; without one, the first
// that is unused. `shown` itself if it was not moved, or if there is none.
ticket_id ticket_after_moves(book const&, ticket_id shown, std::optional<departure_id>);

}  // namespace chepiao
