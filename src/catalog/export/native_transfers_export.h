#pragma once

#include "catalog/export/export_files.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Appends the files that read_native_transfers reads, as far as they have rows.
void export_native_transfers(timetable const&, export_files&);

}  // namespace chepiao
