#pragma once

// Which departure of a new timetable is which of the previous one, day by day
// (docs/reference/timetable-format.md, "Recognising trains").

#include <span>

#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/service_matching.h"

namespace chepiao {

// The days around today on which a calendar runs.
day_set days_around(calendar const&, service_day today);

// Pairs the days that previous services lose with those that `next`, which have their ids, gain.
// Adds them to the heirs, whose days are not paired again. Each service is compared with a bounded
// number of candidates.
void map_departures(std::span<unmatched_service const> next,
                    timetable const& previous,
                    service_day today,
                    service_heirs&);

}  // namespace chepiao
