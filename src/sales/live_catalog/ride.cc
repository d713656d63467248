#include "sales/live_catalog/ride.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Boarding is at most so many calendar days after the day of a successor's first stop.
constexpr auto kDaysEnRouteMax = 3;

direct_journey journey_between(timetable const& schedule,
                               service const& train,
                               departure_id id,
                               std::size_t from,
                               std::size_t to) {
  auto const first = stop_index{static_cast<std::uint16_t>(from)};
  auto const last = stop_index{static_cast<std::uint16_t>(to)};
  return {.departure = id,
          .from = first,
          .to = last,
          .departs = schedule.departs_at(train, id.day, first),
          .arrives = schedule.arrives_at(train, id.day, last)};
}

// The old stops come first, because a train may call at a station twice.
std::optional<direct_journey> on_same_service(timetable const& schedule,
                                              service const& train,
                                              ride const& wanted) {
  auto const& calls = train.calls;
  auto const boards = [&](std::size_t i) {
    return calls[i].at == wanted.stations.from && calls[i].boards;
  };
  auto const alights = [&](std::size_t i) {
    return calls[i].at == wanted.stations.to && calls[i].alights;
  };
  auto const from = position(wanted.way.from);
  auto const to = position(wanted.way.to);
  if (from < to && to < calls.size() && boards(from) && alights(to)) {
    return journey_between(schedule, train, wanted.way.departure, from, to);
  }
  auto boarding = std::optional<std::size_t>{};
  for (auto i = std::size_t{0}; i < calls.size(); ++i) {
    if (boarding && alights(i)) {
      return journey_between(schedule, train, wanted.way.departure, *boarding, i);
    }
    if (boards(i)) {
      boarding = i;
    }
  }
  return std::nullopt;
}

bool is_counted_anew(timetable const& schedule, service_id id) {
  return position(id) < schedule.services.size() &&
         schedule.services[position(id)].key.ends_with(predecessor_key("", id));
}

// Where several trains share the number, as in feeds that name lines, only the time tells them
// apart.
std::optional<direct_journey> on_successor(timetable const& schedule, ride const& wanted) {
  auto const day = wanted.way.departure.day;
  auto found = std::vector<direct_journey>{};
  for (auto later = -1; later <= kDaysEnRouteMax; ++later) {
    for (auto const& way :
         direct_journeys(schedule, {wanted.stations.from}, {wanted.stations.to}, day + later)) {
      auto const& numbers = schedule.find(way.departure.service)->numbers;
      // Another service day with about the same time is the same run, counted anew.
      auto const shift = std::chrono::abs(way.departs - wanted.way.departs);
      auto const is_same_run =
          wanted.way.departs == instant{}
              ? way.departure.day == day && !is_counted_anew(schedule, wanted.way.departure.service)
              : shift <= std::chrono::hours{way.departure.day == day ? 17 : 6};
      if (is_same_run && std::ranges::count(numbers, wanted.number) > 0) {
        found.push_back(way);
      }
    }
  }
  if (found.size() > 1) {
    std::erase_if(found, [&](auto const& way) { return way.departs != wanted.way.departs; });
  }
  return found.size() == 1 ? std::optional{found.front()} : std::nullopt;
}

}  // namespace

station_pair stations_of(service const& train, stop_index from, stop_index to) {
  return {.from = train.calls[position(from)].at, .to = train.calls[position(to)].at};
}

station_pair stations_of(timetable const& schedule, direct_journey const& way) {
  return stations_of(*schedule.find(way.departure.service), way.from, way.to);
}

ride ride_of(timetable const& schedule, direct_journey const& way) {
  return {.way = way,
          .number = schedule.find(way.departure.service)->numbers.front(),
          .stations = stations_of(schedule, way)};
}

std::optional<direct_journey> find_ride(timetable const& schedule, ride const& wanted) {
  auto const* const train = schedule.find(wanted.way.departure.service);
  return train != nullptr && schedule.runs(wanted.way.departure)
             ? on_same_service(schedule, *train, wanted)
             : on_successor(schedule, wanted);
}

}  // namespace chepiao
