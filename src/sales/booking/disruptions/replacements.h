#pragma once

#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// Trains for tickets that lose their place: those between the same stations that leave within a day
// of the ticket's, the nearest first. At most kReplacementsMax, and not `except`.
std::vector<departure_id> nearest_replacements(book const&,
                                               timetable const&,
                                               std::span<book::ticket_ref const> lost,
                                               departure_id except,
                                               instant now);

}  // namespace chepiao
