#include "catalog/routing/planner_days.h"

#include <chrono>

#include "catalog/timetable/timetable_index.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {

planner_days::planner_days(timetable const& schedule,
                           planner_network const& network,
                           std::span<station_id const> origins,
                           service_day date,
                           instant not_before,
                           std::int32_t duration_max_s)
    : schedule_{schedule},
      date_{date},
      station_day_{schedule, origins, date},
      begin_{calendar_day_start(*schedule.lookup->operator_zone, date)} {
  auto const since_begin = [this](instant at) {
    return static_cast<std::int32_t>(std::chrono::ceil<seconds>(at - begin_).count());
  };
  until_s_ = since_begin(station_day_.end());
  from_s_ = since_begin(std::clamp(not_before, station_day_.begin(), station_day_.end()));
  has_begun_ = station_day_.begin() <= not_before && not_before < station_day_.end();
  first_ = -(network.days_max + kSlackDays);
  count_ = (until_s_ + duration_max_s) / kDaySeconds + 2 * kSlackDays - first_;
  starts_.reserve(schedule.zones.size() * static_cast<std::size_t>(count_));
  for (auto const* zone : schedule.lookup->zones) {
    for (auto day = first_; day < first_ + count_; ++day) {
      starts_.push_back(since_begin(service_day_start(*zone, date + day)));
    }
  }
  running_.resize(schedule.calendars.size() * static_cast<std::size_t>(count_));
}

std::int32_t planner_days::own_start_of(planner_network::run const& r, std::int32_t day) const {
  auto const start = schedule_.service_start(*schedule_.find(r.service), date_ + day);
  return static_cast<std::int32_t>(std::chrono::ceil<seconds>(start - begin_).count());
}

bool planner_days::runs_on(std::uint32_t calendar, std::int32_t day) {
  auto& known = running_[calendar * static_cast<std::size_t>(count_) +
                         static_cast<std::size_t>(day - first_)];
  if (known == 0) {
    known = schedule_.calendars[calendar].runs_on(date_ + day) ? 2 : 1;
  }
  return known == 2;
}

}  // namespace chepiao
