#pragma once

#include <optional>

#include "catalog/routing/change_rules.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao::test {

// The minimum time between two stations without a feed's rules, with walks from their positions.
std::optional<seconds> reference_general_minimum(timetable const&,
                                                 change_rules const&,
                                                 station_id from,
                                                 station_id to);

// The minimum time between an arrival and a departure, found by reading every rule and link; none
// where there is no connection. Shares no look-up with the planner.
std::optional<seconds> reference_minimum(timetable const&,
                                         change_rules const&,
                                         train_stop arrival,
                                         train_stop departure);

}  // namespace chepiao::test
