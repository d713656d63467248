#pragma once

#include "agency/host/pnr_records.h"
#include "catalog/timetable/timetable.h"
#include "sales/read_model/order_store.h"

namespace chepiao::host {

// Deletes the PNRs whose bookings ended 30 days ago, counting the trains that they were changed or
// moved to. Blocks; throws sql::error.
void delete_travelled_pnrs(pnr_records&, order_store&, timetable const&, instant now);

}  // namespace chepiao::host
