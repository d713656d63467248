#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "catalog/feed/byte_source.h"
#include "catalog/routing/change_rules.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The rows of a table with the columns from, to, minutes (docs/reference/timetable-format.md);
// `name` is for messages. Throws unusable_feed: change_table, with the line, for a station that the
// timetable does not know or minutes that are none.
std::vector<change_rules::row> read_change_table(timetable const&,
                                                 byte_source&,
                                                 std::string const& name);

}  // namespace chepiao
