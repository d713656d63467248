#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "catalog/timetable/route_of_service.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// A service as a trip of a GTFS feed, whose times are all in the operator's zone.
struct exported_trip {
  service const* run = nullptr;
  std::string id;
  std::uint32_t days = 0;    // index into exported_trips::calendars
  std::int32_t shift_s = 0;  // added to the service's times
  std::string route_id{};
};

struct exported_trips {
  std::vector<exported_trip> trips;  // in order of service
  std::vector<calendar> calendars;   // each has a day, a first day and a last day
};

// A service without any day has no trip. One in another zone has a trip for each difference between
// the two clocks in the coming year.
exported_trips gtfs_trips_of(timetable const&, service_day today);

// The `today` from which the public feed is built. It moves in steps of 30 days, so that a restart
// gives the same feed, and calendars without an end are still extended in time.
service_day gtfs_edition_day(service_day today);

// A departure as that feed names it.
struct exported_departure {
  std::string trip_id;
  service_day day;
};

exported_departure gtfs_departure_of(timetable const&, departure_id, service_day edition_day);

}  // namespace chepiao
