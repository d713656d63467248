#pragma once

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/export/export_files.h"

namespace chepiao {

// A bundle in the native format (docs/reference/timetable-format.md). Importing the files gives the
// same journeys, seats and prices.
export_files export_native(catalog_bundle const&);

}  // namespace chepiao
