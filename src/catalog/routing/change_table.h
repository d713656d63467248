#pragma once

#include <vector>

#include "catalog/routing/change_rules.h"
#include "catalog/timetable/side_table.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The rows of a table with the columns from, to, minutes (docs/reference/timetable-format.md).
// Throws unusable_feed: change_table, with the line, for a station that the
// timetable does not know or minutes that are none.
std::vector<change_rules::row> read_change_table(timetable const&, side_table_input const&);

}  // namespace chepiao
