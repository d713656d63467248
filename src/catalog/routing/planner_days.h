#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "catalog/routing/planner_network.h"
#include "catalog/timetable/local_dates.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

// The days around a question's, and its clock: seconds after that day began in the operator's zone.
// A day is named by its distance from the question's. For one thread.
class planner_days {
 public:
  // Of first departures from `origins` on their local `date` and not before `not_before`, and of
  // legs that leave up to `duration_max_s` after them.
  planner_days(timetable const&,
               planner_network const&,
               std::span<station_id const> origins,
               service_day date,
               instant not_before,
               std::int32_t duration_max_s);

  // First departures are in [from, until).
  std::int32_t from_s() const { return from_s_; }
  std::int32_t until_s() const { return until_s_; }
  // Whether a journey may begin at this origin then. Origins may lie in different zones.
  bool may_begin(std::uint32_t station, std::int32_t second) const {
    return second >= from_s_ && station_day_.holds(station_id{station}, at(second));
  }

  // Whether `not_before` is on the question's day, so that earlier trains may still be waited for.
  bool has_begun() const { return has_begun_; }

  instant at(std::int32_t second) const { return begin_ + seconds{second}; }
  service_day date_of(std::int32_t day) const { return date_ + day; }

  // When a run's service day begins.
  std::int32_t start_of(planner_network::run const& r, std::int32_t day) const {
    if (r.keeps_clock_time) [[unlikely]] {
      return own_start_of(r, day);
    }
    return starts_[r.zone * static_cast<std::size_t>(count_) +
                   static_cast<std::size_t>(day - first_)];
  }

  // Calls what(day, start) for each day on which the run leaves `first` no later than `latest_s`
  // and reaches `last` no earlier than `earliest_s`.
  template <typename What>
  void each(planner_network::run const& r,
            planner_network::stop const& first,
            planner_network::stop const& last,
            std::int32_t earliest_s,
            std::int32_t latest_s,
            What const& what) {
    auto const lowest = (earliest_s - last.arrives_s) / kDaySeconds - kSlackDays;
    auto const highest = (latest_s - first.departs_s) / kDaySeconds + kSlackDays;
    for (auto day = std::max(lowest, first_); day <= std::min(highest, first_ + count_ - 1);
         ++day) {
      auto const start = start_of(r, day);
      if (start + first.departs_s <= latest_s && start + last.arrives_s >= earliest_s &&
          runs_on(r.days, day)) {
        what(day, start);
      }
    }
  }

 private:
  static constexpr std::int32_t kDaySeconds = 86'400;
  // Zones lie up to 26 h apart, clock changes add one.
  static constexpr std::int32_t kSlackDays = 2;

  std::int32_t own_start_of(planner_network::run const&, std::int32_t day) const;
  bool runs_on(std::uint32_t calendar, std::int32_t day);

  timetable const& schedule_;
  service_day date_;
  station_day station_day_;
  instant begin_{};
  bool has_begun_ = false;
  std::int32_t from_s_ = 0;
  std::int32_t until_s_ = 0;
  std::int32_t first_ = 0;  // days that are looked at
  std::int32_t count_ = 0;
  std::vector<std::int32_t> starts_;   // by zone, then day
  std::vector<std::uint8_t> running_;  // by calendar, then day: 0 unknown, 1 no, 2 yes
};

}  // namespace chepiao
