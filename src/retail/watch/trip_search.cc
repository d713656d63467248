#include "retail/watch/trip_search.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "retail/watch/train_wish.h"
#include "retail/watch/watch_options.h"
#include "sales/live_catalog/ride.h"

namespace chepiao {
namespace {

bool is_one_of(std::vector<station_id> const& all, call const& stop) {
  return std::ranges::find(all, stop.at) != all.end();
}

// The trains that go all the way are watched anyway. They would hide all trips that are slower.
struct trip_legs {
  train_wish const& trains;
  std::vector<station_id> const& from;
  std::vector<station_id> const& to;

  bool operator()(departure_id id, stop_index gets_on, stop_index gets_off) const {
    auto const& run = *trains.schedule.find(id.service);
    auto const on = std::to_underlying(gets_on);
    auto const off = std::to_underlying(gets_off);
    auto const begins = is_one_of(from, run.calls[on]);
    auto const ends = is_one_of(to, run.calls[off]);
    auto const is_through = begins && ends;
    return !is_through && !passes_the_end(run, on, off) && trains.may_be(run) &&
           !trains.classes_of(run).empty() && (!begins || trains.leaves_in_time(run, id, gets_on));
  }

 private:
  // Nobody rides on to come back.
  bool passes_the_end(service const& run, std::size_t on, std::size_t off) const {
    for (auto i = on + 1; i < off; ++i) {
      if (is_one_of(to, run.calls[i])) {
        return true;
      }
    }
    return false;
  }
};

bool is_wanted(timetable const& schedule, watch_wish const& wish, planned_journey const& way) {
  auto const takes = way.arrives() - way.departs();
  return way.changes() == 1 && way.legs[0].departure != way.legs[1].departure &&
         (wish.minutes_max == 0 || takes <= std::chrono::minutes{wish.minutes_max}) &&
         failed_time(schedule, wish, way.legs[0], way.legs[1]) == watch_criterion::none;
}

watched_leg leg_of(timetable const& schedule, direct_journey const& way) {
  auto taken = ride_of(schedule, way);
  return {.departure = way.departure,
          .from = schedule.find(taken.stations.from)->code,
          .to = schedule.find(taken.stations.to)->code,
          .number = std::move(taken.number)};
}

std::optional<direct_journey> next_onward_train(live_timetable const& live,
                                                change_rules const& rules,
                                                watch_wish const& wish,
                                                direct_journey const& feeder,
                                                direct_journey const& missed) {
  auto const& schedule = live.schedule();
  auto const trains = train_wish{schedule, wish};
  auto const ends = stations_of(schedule, missed);
  auto const least = rules.least(schedule, stations_of(schedule, feeder).to, ends.from);
  if (!least) {
    return std::nullopt;
  }
  auto const earliest = live.arrives(feeder) + *least;
  auto const latest = feeder.arrives + rules.wait_max;
  for (auto day = schedule.local_date(ends.from, earliest);
       day <= schedule.local_date(ends.from, latest); day = day + 1) {
    for (auto const& next : direct_journeys(schedule, {ends.from}, {ends.to}, day)) {
      auto const& run = *schedule.find(next.departure.service);
      if (next.departs >= earliest && next.departs <= latest && live.connects(feeder, next) &&
          trains.may_be(run) && !trains.classes_of(run).empty() &&
          is_wanted(schedule, wish, planned_journey{.legs = {feeder, next}})) {
        return next;
      }
    }
  }
  return std::nullopt;
}

}  // namespace

std::vector<watched_trip> trips_of(planner const& plan,
                                   live_timetable const& live,
                                   watch_wish const& wish,
                                   instant now) {
  auto out = std::vector<watched_trip>{};
  auto const& schedule = live.schedule();
  auto const trains = train_wish{schedule, wish};
  auto asked = std::size_t{0};
  for (auto const& between : wish.ways) {
    auto const from = resolve_place(schedule, between.from);
    auto const to = resolve_place(schedule, between.to);
    for (auto const day : wish.boarding_days()) {
      if (asked++ == kTripQuestionsMax) {
        return out;
      }
      auto found = live.plan(plan,
                             {.from = from,
                              .to = to,
                              .date = day,
                              .not_before = now + milliseconds{1},
                              .changes_max = 1},
                             trip_legs{.trains = trains, .from = from, .to = to});
      std::erase_if(found,
                    [&](planned_journey const& each) { return !is_wanted(schedule, wish, each); });
      std::ranges::stable_sort(
          found, {}, [](planned_journey const& each) { return each.arrives() - each.departs(); });
      found.resize(std::min(found.size(), kTripsOfDayMax));
      for (auto const& each : found) {
        out.push_back(
            {.first = leg_of(schedule, each.legs[0]), .then = leg_of(schedule, each.legs[1])});
      }
    }
  }
  return out;
}

std::vector<watched_trip> replacement_trips(live_timetable const& live,
                                            change_rules const& rules,
                                            watch_wish const& wish) {
  auto out = std::vector<watched_trip>{};
  for (auto const& trip : wish.trips) {
    auto const first = way_of(live.schedule(), trip.first);
    auto const then = way_of(live.schedule(), trip.then);
    if (!first || !then || live.connects(*first, *then)) {
      continue;
    }
    if (auto const next = next_onward_train(live, rules, wish, *first, *then)) {
      out.push_back({.first = trip.first, .then = leg_of(live.schedule(), *next)});
    }
  }
  return out;
}

}  // namespace chepiao
