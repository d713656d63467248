#include "sales/availability/published_leg.h"

#include "sales/availability/live_status.h"

namespace chepiao {

live_leg published_leg(service const& run, direct_journey const& way, free_counts const* counts) {
  if (counts == nullptr) return live_leg_of(run, way, {});
  auto const status = announced_status(counts, run);
  auto leg = live_leg_of(run, way, {running_part(counts, run), status.get()});
  // While a catalog version is being activated, the counts may be those of other stops.
  if (counts->segments() != run.segments() &&
      status_of(counts, run, way.from, way.to).sales_closed) {
    leg.blocked_by = live_leg::obstacle::sales_closed;
  }
  return leg;
}

live_leg published_leg(timetable const& schedule,
                       availability const& seats,
                       direct_journey const& way) {
  return published_leg(*schedule.find(way.departure.service), way, seats.find(way.departure));
}

live_leg published_leg(timetable const& schedule,
                       availability const& seats,
                       departure_id id,
                       stretch stops) {
  return published_leg(schedule, seats,
                       journey_on(schedule, *schedule.find(id.service), id, stops));
}

offered_leg published_leg(service const& run,
                          direct_journey const& way,
                          free_counts const* counts,
                          class_seats const& seats) {
  return in_class(published_leg(run, way, counts), seats, counts);
}

}  // namespace chepiao
