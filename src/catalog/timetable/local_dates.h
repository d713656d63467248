#pragma once

#include <span>
#include <vector>

#include <date/tz.h>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

// One calendar date as it passes at some stations, each in its own time zone.
class station_day {
 public:
  // Ignores stations that do not exist. The timetable must outlive it.
  station_day(timetable const&, std::span<station_id const>, service_day date);

  // Whether it is that date at the station. Requires one of the stations given.
  bool holds(station_id, instant) const;

  // When the date begins at the first station to reach it, and ends at the last to leave it. Equal
  // when there is no station.
  instant begin() const { return begin_; }
  instant end() const { return end_; }

 private:
  struct zone_day {
    date::time_zone const* zone = nullptr;
    instant begin;
    instant end;
  };

  std::span<date::time_zone const* const> station_zones_;
  std::vector<zone_day> days_;
  instant begin_;
  instant end_;
};

// The first date that a search accepts: today at the westernmost station, or for the operator.
service_day first_search_date(timetable const&, instant now);

// The service day of the run that leaves the stop on this local date. The service need not run on
// that day.
service_day service_day_leaving_on(timetable const&, service const&, stop_index, service_day date);

}  // namespace chepiao
