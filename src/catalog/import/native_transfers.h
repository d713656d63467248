#pragma once

#include <memory>

#include "catalog/feed/table_folder.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The native format's transfer_trips.csv, transfer_rules.csv and through_trains.csv
// (docs/reference/transfers.md); null when they have no rule or link. Rows that cannot be used are
// rejected in the folder's report. Throws unusable_feed when a table cannot be read.
std::shared_ptr<transfer_table const> read_native_transfers(table_folder const&, timetable const&);

}  // namespace chepiao
