#pragma once

#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/journeys/booking_view.h"

// The rule for a change of trains, shared by search, sale and the protection of journeys.

namespace chepiao {

// The same station, or two of one place or city, or within walking distance.
bool is_same_place(timetable const&, station_id, station_id);

bool starts_where_ends(timetable const&, leg_ends const& feeder, leg_ends const& onward);

milliseconds sold_gap(leg_ends const& feeder, leg_ends const& onward);

// Whether the two were sold close enough together to be one journey.
bool continues_journey(timetable const&, leg_ends const& feeder, leg_ends const& onward);

// Whether the time that is expected between two trains is too short. A connection that was sold
// with less than the usual time is kept with that much.
bool is_gap_too_short(sale_limits const&, milliseconds sold, milliseconds expected);

// By expected times. Nobody misses a train on which they stay.
bool misses_connection(timetable const&,
                       sale_limits const&,
                       journey_leg const& feeder,
                       journey_leg const& onward);

}  // namespace chepiao
