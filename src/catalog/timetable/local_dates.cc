#include "catalog/timetable/local_dates.h"

#include <algorithm>

#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {

station_day::station_day(timetable const& schedule,
                         std::span<station_id const> stations,
                         service_day date)
    : station_zones_{schedule.lookup->station_zones} {
  for (auto const id : stations) {
    if (position(id) >= station_zones_.size()) {
      continue;
    }
    auto const* const zone = station_zones_[position(id)];
    if (std::ranges::find(days_, zone, &zone_day::zone) == days_.end()) {
      days_.push_back({zone, calendar_day_start(*zone, date), calendar_day_start(*zone, date + 1)});
    }
  }
  if (days_.empty()) {
    begin_ = end_ = schedule.day_start(date);
  } else {
    begin_ = std::ranges::min(days_, {}, &zone_day::begin).begin;
    end_ = std::ranges::max(days_, {}, &zone_day::end).end;
  }
}

bool station_day::holds(station_id station, instant at) const {
  auto const day = std::ranges::find(days_, station_zones_[position(station)], &zone_day::zone);
  return day != days_.end() && day->begin <= at && at < day->end;
}

service_day first_search_date(timetable const& schedule, instant now) {
  auto first = schedule.today(now);
  for (auto const* zone : schedule.lookup->other_zones) {
    first = std::min(first, calendar_day_of(*zone, now));
  }
  return first;
}

service_day service_day_leaving_on(timetable const& schedule,
                                   service const& run,
                                   stop_index stop,
                                   service_day date) {
  auto const estimate = date + (date - schedule.local_date(run, date, stop));
  // A clock change between the two days can move the departure across midnight.
  auto const corrected = estimate + (date - schedule.local_date(run, estimate, stop));
  return schedule.local_date(run, corrected, stop) == date ? corrected : estimate;
}

}  // namespace chepiao
