#pragma once

// Changes to one departure that are made on the operating day, without a draft. None of these
// functions builds the index.

#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao {

struct extra_departure {
  service_id like{};  // a running service, whose kind, route and time zone it takes
  service_day day;
  std::vector<call> calls;
  std::string number;
  std::uint32_t formation = 0;
  bool number_assumed = false;
  std::string trip_id{};  // of the realtime feed that added it
};

// Adds it as a service of its own, and withdraws those whose day is long past.
departure_id add_extra_departure(timetable&, extra_departure, service_day today);

// A copy of a running departure that leaves so much later, on whichever service day that is.
extra_departure copy_of_departure(timetable const&, departure_id, seconds later);

// Leaves out the stops before `first` and after `last`.
void trim_departure(extra_departure&, std::size_t first, std::size_t last);

// The most that shift_departure() takes, either way. More would look like another day's departure.
inline constexpr auto kDepartureShiftMax = std::chrono::hours{6};

// Gives a running departure other times, as an exception that imports keep. Returns its new id.
departure_id shift_departure(timetable&, departure_id, seconds later, service_day today);

}  // namespace chepiao
