#pragma once

#include <vector>

#include "catalog/timetable/side_table.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"

namespace chepiao {

// At which time of the day the newest day of the presale window goes on sale for those who get on
// at a station: seconds after midnight in the operator's zone, by number of the station. From the
// rows of a table with the columns station, time (docs/reference/timetable-format.md); whom it does
// not name opens at midnight. Throws unusable_feed: sale_times, with the
// line, for a station that the timetable does not know or a time that is none.
std::vector<seconds> read_sale_times(timetable const&, side_table_input const&);

}  // namespace chepiao
