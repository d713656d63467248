#include "retail/watch/train_wish.h"
#include "sales/availability/published_leg.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace chepiao {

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
  if (!leaves_in_time(run, way.departure, way.from)) {
    return watch_criterion::window;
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
  auto const departs = schedule.departs_at(run, id.day, from);
  auto const local = departs + schedule.utc_offset(run.calls[std::to_underlying(from)].at, departs);
  auto const minute =
      std::chrono::floor<std::chrono::minutes>(local - std::chrono::floor<std::chrono::days>(local))
          .count();
  return wish.window().contains(wish.days, schedule.local_date(run, id.day, from),
                                static_cast<int>(minute));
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
