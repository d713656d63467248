#pragma once

#include <cstddef>
#include <vector>

#include "catalog/routing/planner.h"
#include "platform/base/instant.h"
#include "retail/watch/watch_job.h"
#include "sales/availability/live_timetable.h"

namespace chepiao {

// Journeys with one change of train that the wish would like: the kTripsOfDayMax shortest of each
// way and day, as the trains run now. Takes some 10 ms for each of those, so no more than the
// first kTripQuestionsMax are looked at.
std::vector<watched_trip> trips_of(planner const&,
                                   live_timetable const&,
                                   watch_wish const&,
                                   instant now);
// For each trip of the wish whose connection has broken since: its first train with the next onward
// train that can be reached and that the wish allows.
std::vector<watched_trip> replacement_trips(live_timetable const&,
                                            change_rules const&,
                                            watch_wish const&);
inline constexpr auto kTripsOfDayMax = std::size_t{8};
inline constexpr auto kTripQuestionsMax = std::size_t{30};

}  // namespace chepiao
