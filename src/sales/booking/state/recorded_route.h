#pragma once

#include <optional>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/booking/state/book.h"
#include "sales/inventory/stretch.h"

// The stops and times of an open departure as the book has them. They are what passengers were
// promised, and the timetable may differ once the train has left.

namespace chepiao {

// Null for a departure of release 0.1.0 whose stops are unknown.
itinerary const* recorded_route(departure_row const&);

// Scheduled times. They require a recorded route.
instant recorded_departure(departure_row const&, stop_index);
instant recorded_arrival(departure_row const&, stop_index);

// Of leaving the stop. `row` may be null.
seconds announced_delay(departure_row const* row, stop_index);

// With the announced delay, and for the part that is run. They require a recorded route.
bool has_set_out(departure_row const&, instant now);
bool has_finished(departure_row const&, instant now);

// Whether the call is at the stop's station, at the same times of its day.
inline bool has_times_of(itinerary_stop const& stop, call const& at) {
  return stop.station.id == at.at &&
         stop.arrives_s == (at.arrives_s != kNoTime ? at.arrives_s : at.departs_s) &&
         stop.departs_s == (at.departs_s != kNoTime ? at.departs_s : at.arrives_s);
}

// Whether the service has the recorded stations and times. Requires a recorded route.
bool has_recorded_times(timetable const&, service const&, departure_row const&);

// How much later than the recorded day the service's day begins. Requires a recorded route.
std::int32_t day_start_shift_s(timetable const&, service const&, service_day, departure_row const&);

struct journey_times {
  instant departs{};
  instant arrives{};

  bool overlaps(journey_times const& other) const {
    return departs < other.arrives && other.departs < arrives;
  }
};

// From the recorded route, else from the timetable; nothing if neither has the stops.
std::optional<journey_times> times_of(timetable const&, departure_row const&, stretch);
// Of a live ticket; nothing if it has lost its place, because its stops may be gone.
std::optional<journey_times> times_of(timetable const&, book const&, ticket_row const&);

}  // namespace chepiao
