#pragma once

#include <string_view>

#include "catalog/import/gtfs_input.h"
#include "catalog/import/import.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// The currency of a feed: that of its first fare, else the one that is kept, else that of its time
// zone. While tickets are sold, only a feed with fares that replaces one with fares can change it.
// Adds a note to the input's report when the currency is assumed, kept or changed. `previous` may
// be null.
currency gtfs_currency(gtfs_input&,
                       std::string_view zone,
                       timetable const* previous,
                       import_options const&);

}  // namespace chepiao
