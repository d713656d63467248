#include "retail/watch/train_wish.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "sales/availability/live_status.h"
#include "sales/availability/published_leg.h"

namespace chepiao {
namespace {

// By the clock of the station, since the start of `day`.
int local_minute(timetable const& schedule, station_id station, service_day day, instant at) {
  auto const local = at.time_since_epoch() + schedule.utc_offset(station, at);
  return static_cast<int>(
      std::chrono::floor<std::chrono::minutes>(local - std::chrono::days{day.days}).count());
}

station_id station_at(timetable const& schedule, departure_id id, stop_index stop) {
  return schedule.find(id.service)->calls[std::to_underlying(stop)].at;
}

}  // namespace

journey_delay delay_of(timetable const& schedule,
                       availability const& seats,
                       direct_journey const& first,
                       direct_journey const& last) {
  auto const announced = [&](departure_id id) {
    return announced_status(seats.find(id), *schedule.find(id.service));
  };
  auto const at_start = announced(first.departure);
  auto const at_end = first.departure == last.departure ? at_start : announced(last.departure);
  return {.departure = at_start ? at_start->delay_at(first.from) : seconds{0},
          .arrival = at_end ? at_end->arrival_delay_at(last.to) : seconds{0}};
}

watch_criterion failed_time(timetable const& schedule,
                            watch_wish const& wish,
                            direct_journey const& first,
                            direct_journey const& last,
                            journey_delay delay) {
  auto const window = wish.window();
  if (!window.has_limits()) {
    return watch_criterion::none;
  }
  auto const origin = station_at(schedule, first.departure, first.from);
  auto const day = schedule.local_date(origin, first.departs);
  auto const leaves = local_minute(schedule, origin, day, first.departs + delay.departure);
  if (!window.contains(wish.days, day, leaves)) {
    return watch_criterion::window;
  }
  auto const arrives = local_minute(schedule, station_at(schedule, last.departure, last.to), day,
                                    last.arrives + delay.arrival);
  return window.arrives_in_time(leaves, arrives) ? watch_criterion::none : watch_criterion::arrival;
}

watch_criterion train_wish::first_failed(direct_journey const& way,
                                         availability const& seats,
                                         instant now) const {
  auto const& run = *schedule.find(way.departure.service);
  if (published_leg(schedule, seats, way).has_left(now)) {
    return watch_criterion::date;
  }
  if (!wanted.empty() && !wanted.contains(run.numbers)) {
    return watch_criterion::trains;
  }
  if (excluded.contains(run.numbers)) {
    return watch_criterion::excluded_trains;
  }
  if (auto const failed = failed_time(schedule, wish, way, way);
      failed != watch_criterion::none &&
      failed_time(schedule, wish, way, way, delay_of(schedule, seats, way, way)) !=
          watch_criterion::none) {
    return failed;
  }
  if (wish.minutes_max != 0 && way.arrives - way.departs > std::chrono::minutes{wish.minutes_max}) {
    return watch_criterion::duration;
  }
  return classes_of(run).empty() ? watch_criterion::classes : watch_criterion::none;
}

bool train_wish::may_be(service const& run) const {
  return (wanted.empty() || wanted.contains(run.numbers)) && !excluded.contains(run.numbers);
}

bool train_wish::leaves_in_time(service const& run, departure_id id, stop_index from) const {
  auto const day = schedule.local_date(run, id.day, from);
  return wish.window().contains(wish.days, day,
                                local_minute(schedule, run.calls[std::to_underlying(from)].at, day,
                                             schedule.departs_at(run, id.day, from)));
}

std::size_t train_wish::rank_of(service const& run) const {
  return wanted.rank_of(run.numbers);
}

std::vector<train_wish::liked_class> train_wish::classes_of(service const& run) const {
  auto out = std::vector<liked_class>{};
  for (auto const& seats : schedule.formation_of(run).classes) {
    auto const& code = schedule.place_classes[std::to_underlying(seats.place_class)].code;
    auto const rank =
        static_cast<std::size_t>(std::ranges::find(wish.classes, code) - wish.classes.begin());
    if (rank < wish.classes.size()) {
      out.push_back({.rank = rank, .place_class = seats.place_class});
    }
  }
  return out;
}

}  // namespace chepiao
