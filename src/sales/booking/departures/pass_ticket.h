#pragma once

#include <optional>

#include "sales/booking/state/book.h"

namespace chepiao {

// The reservation that a pass stands for when it is scanned at this time: the one that leaves
// nearest to it, on this departure if one is given. Rides that are over come last.
std::optional<ticket_id> find_pass_ticket(
    book const&, timetable const&, order_id pass, std::optional<departure_id>, instant at);

}  // namespace chepiao
