#include "sales/journeys/connection.h"

#include <algorithm>

#include "catalog/timetable/station_places.h"
#include "catalog/timetable/transfer_table.h"
#include "sales/command/expected_times.h"

namespace chepiao {
namespace {

constexpr auto kWaitAtPlaceMax = std::chrono::hours{12};
constexpr auto kTransferBetweenPlacesMax = std::chrono::hours{3};

bool have_routes(leg_ends const& a, leg_ends const& b) {
  return a.is_known && b.is_known;
}

}  // namespace

bool is_same_place(timetable const& schedule, station_id a, station_id b) {
  auto const* const one = schedule.find(a);
  auto const* const other = schedule.find(b);
  auto const& places = places_of(schedule);
  return places.head_of(a) == places.head_of(b) || places.walk_between(a, b) ||
         (one != nullptr && other != nullptr && !one->city.empty() && one->city == other->city);
}

milliseconds sold_gap(leg_ends const& feeder, leg_ends const& onward) {
  return onward.departs - feeder.arrives;
}

bool starts_where_ends(timetable const& schedule, leg_ends const& feeder, leg_ends const& onward) {
  return have_routes(feeder, onward) && is_same_place(schedule, feeder.to, onward.from);
}

bool continues_journey(timetable const& schedule, leg_ends const& feeder, leg_ends const& onward) {
  auto const gap = sold_gap(feeder, onward);
  return have_routes(feeder, onward) && gap >= milliseconds{0} &&
         gap <= (starts_where_ends(schedule, feeder, onward) ? kWaitAtPlaceMax
                                                             : kTransferBetweenPlacesMax);
}

bool is_gap_too_short(sale_limits const& limits, milliseconds sold, milliseconds expected) {
  auto const usual = milliseconds{limits.connection_min};
  return expected < (sold < milliseconds{0} ? usual : std::min(sold, usual));
}

bool misses_connection(timetable const& schedule,
                       sale_limits const& limits,
                       journey_leg const& feeder,
                       journey_leg const& onward) {
  if (!have_routes(feeder, onward) || feeder.departure == onward.departure) {
    return false;
  }
  auto const expected = expected_departure(onward.route) - expected_arrival(feeder.route);
  // A relief vehicle waits beside the one that it relieves.
  if (onward.is_continuation) return expected < milliseconds{0};
  return is_gap_too_short(limits, sold_gap(feeder, onward), expected) &&
         !stays_on_board(schedule, {feeder.departure, feeder.to}, {onward.departure, onward.from});
}

}  // namespace chepiao
