#pragma once

#include <optional>
#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/booking/state/book.h"

// Recognising a train that another service has taken over.

namespace chepiao {

// For each departure, whose own service does not run that day, the departure that is the same
// train: one with the same lasting key; else one with the same stops and times; else the only one
// with its number and most of its stops. It may have another service day, if the days are counted
// anew. A successor is not in the book, and succeeds one departure at most. Requires recorded
// routes.
std::vector<std::optional<departure_id>> find_successors(book const&,
                                                         timetable const&,
                                                         std::span<departure_row const* const>);

}  // namespace chepiao
