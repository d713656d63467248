#pragma once

#include <optional>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/timetable.h"

// Carries the exceptions of single departures (service_days.h) through an import.

namespace chepiao {

// The timetable as a feed would have it, so that an import recognises services and not their
// changed days. Nothing when it has no exceptions.
std::optional<timetable> without_exceptions(timetable const&);

// Gives an imported timetable the exceptions of `previous`, for services that kept their id or have
// an heir and run on that day, and notes each in the report. Does not build its index.
void keep_exceptions(timetable& imported,
                     timetable const& previous,
                     service_heirs const&,
                     service_day today,
                     import_report&);

}  // namespace chepiao
