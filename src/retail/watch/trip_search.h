#pragma once

#include <cstddef>
#include <vector>

#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "retail/watch/watch_job.h"

namespace chepiao {

// Journeys with one change of train that the wish would like: the kTripsOfDayMax shortest of each
// way and day, as the timetable is now. Takes some 10 ms for each of those, so no more than the
// first kTripQuestionsMax are looked at.
std::vector<watched_trip> trips_of(planner const&,
                                   timetable const&,
                                   watch_wish const&,
                                   instant now);
inline constexpr auto kTripsOfDayMax = std::size_t{8};
inline constexpr auto kTripQuestionsMax = std::size_t{30};

}  // namespace chepiao
