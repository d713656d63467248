#include "retail/watch/watch_options.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "retail/watch/train_wish.h"
#include "sales/live_catalog/ride.h"

namespace chepiao {
namespace {

struct ranked_option {
  std::size_t service = 0;
  std::size_t place_class = 0;
  watch_option what;
};

std::vector<watch_option> best_of(std::vector<ranked_option> all, std::size_t most) {
  std::ranges::stable_sort(all, {}, [](ranked_option const& each) {
    return std::tuple{each.service, each.place_class, each.what.departs(),
                      each.what.legs.front().way.departure};
  });
  all.resize(std::min(all.size(), most));
  auto out = std::vector<watch_option>{};
  for (auto& each : all) {
    out.push_back(std::move(each.what));
  }
  return out;
}

direct_journey way_on(timetable const& schedule,
                      service const& run,
                      departure_id id,
                      stop_index from,
                      stop_index to) {
  return {.departure = id,
          .from = from,
          .to = to,
          .departs = schedule.departs_at(run, id.day, from),
          .arrives = schedule.arrives_at(run, id.day, to)};
}

class option_search {
 public:
  option_search(timetable const& schedule,
                availability const& seats,
                sale_limits const& limits,
                watch_wish const& wish,
                instant now)
      : schedule_{schedule},
        seats_{seats},
        limits_{limits},
        wish_{wish},
        trains_{schedule, wish},
        now_{now},
        longer_max_{wish.longer ? kLongerOptionsMax : 0},
        trips_max_{wish.changes ? kTripOptionsMax : 0} {}

  std::vector<watch_option> run() const {
    auto out = as_wished();
    if (wish_.longer) {
      add_longer(out);
    }
    // An operator may sell one train at a time.
    if (wish_.changes && std::cmp_greater_equal(limits_.legs_per_order_max, kWatchLegsMax)) {
      add_trips(out);
    }
    for (auto& each : out) {
      each.not_before = std::max(each.not_before, wish_.begins);
    }
    return out;
  }

 private:
  bool has_left(direct_journey const& way) const {
    return published_leg(schedule_, seats_, way)
        .has_left(now_ + sales_cut_off(limits_, sales_channel::web));
  }

  instant opening_of(direct_journey const& way) const {
    auto const& run = *schedule_.find(way.departure.service);
    auto const first_day = boarding_day(run, way.departure, way.from) + (1 - limits_.presale_days);
    return schedule_.day_start(first_day) +
           sale_time(limits_, run.calls[std::to_underlying(way.from)].at);
  }

  std::vector<watch_option> as_wished() const {
    auto all = std::vector<ranked_option>{};
    auto const days = wish_.boarding_days();
    for (auto const& between : wish_.ways) {
      auto const from = resolve_place(schedule_, between.from);
      auto const to = resolve_place(schedule_, between.to);
      for (auto const day : days) {
        for (auto const& way : direct_journeys(schedule_, from, to, day)) {
          if (trains_.first_failed(way, seats_, now_) == watch_criterion::none) {
            add_direct(all, way);
          }
        }
      }
    }
    return best_of(std::move(all), kWatchOptionsMax - longer_max_ - trips_max_);
  }

  void add_direct(std::vector<ranked_option>& out, direct_journey const& way) const {
    auto const& run = *schedule_.find(way.departure.service);
    auto const opens = opening_of(way);
    for (auto const& liked : trains_.classes_of(run)) {
      out.push_back({.service = trains_.rank_of(run),
                     .place_class = liked.rank,
                     .what = {.legs = {{.way = way, .place_class = liked.place_class}},
                              .not_before = opens}});
    }
  }

  // In the order of the options that they are instead of.
  void add_longer(std::vector<watch_option>& out) const {
    auto const exact = out.size();
    for (auto i = std::size_t{0}; i < exact; ++i) {
      for (auto const& way : longer_than(out[i].legs.front().way)) {
        if (out.size() == exact + longer_max_) {
          return;
        }
        // Not before the wished way itself is to be had: that one is cheaper.
        out.push_back({.legs = {{.way = way, .place_class = out[i].legs.front().place_class}},
                       .ride = out[i].legs.front().way,
                       .not_before = std::max(out[i].not_before, opening_of(way))});
      }
    }
  }

  // The shortest first.
  std::vector<direct_journey> longer_than(direct_journey const& way) const {
    auto const& run = *schedule_.find(way.departure.service);
    auto const from = int{std::to_underlying(way.from)};
    auto const to = int{std::to_underlying(way.to)};
    auto out = std::vector<direct_journey>{};
    auto const add = [&](int first, int last) {
      auto const is_there = first >= 0 && std::cmp_less(last, run.calls.size());
      if (is_there && run.calls[static_cast<std::size_t>(first)].boards &&
          run.calls[static_cast<std::size_t>(last)].alights) {
        auto const longer =
            way_on(schedule_, run, way.departure, stop_index{static_cast<std::uint16_t>(first)},
                   stop_index{static_cast<std::uint16_t>(last)});
        if (!has_left(longer)) {
          out.push_back(longer);
        }
      }
    };
    for (auto more = 1; more <= kLongerStopsMax; ++more) {
      add(from, to + more);
      add(from - more, to);
    }
    return out;
  }

  void add_trips(std::vector<watch_option>& out) const {
    auto all = std::vector<ranked_option>{};
    for (auto const& trip : wish_.trips) {
      auto const first = way_of(schedule_, trip.first);
      auto const then = way_of(schedule_, trip.then);
      if (first && then && !has_left(*first) && first->arrives <= then->departs) {
        add_trip(all, *first, *then);
      }
    }
    for (auto& each : best_of(std::move(all), trips_max_)) {
      out.push_back(std::move(each));
    }
  }

  // As good as the worse of its trains.
  void add_trip(std::vector<ranked_option>& out,
                direct_journey const& first,
                direct_journey const& then) const {
    auto const& one = *schedule_.find(first.departure.service);
    auto const& other = *schedule_.find(then.departure.service);
    auto const opens = std::max(opening_of(first), opening_of(then));
    for (auto const& in_one : trains_.classes_of(one)) {
      for (auto const& in_other : trains_.classes_of(other)) {
        out.push_back({.service = std::max(trains_.rank_of(one), trains_.rank_of(other)),
                       .place_class = std::max(in_one.rank, in_other.rank),
                       .what = {.legs = {{.way = first, .place_class = in_one.place_class},
                                         {.way = then, .place_class = in_other.place_class}},
                                .not_before = opens}});
      }
    }
  }

  timetable const& schedule_;
  availability const& seats_;
  sale_limits const& limits_;
  watch_wish const& wish_;
  train_wish trains_;
  instant now_;
  std::size_t longer_max_;
  std::size_t trips_max_;
};

}  // namespace

bool watch_option::is_in_time(timetable const& schedule,
                              availability const& seats,
                              watch_wish const& wish) const {
  return !wish.window().has_limits() ||
         failed_time(schedule, wish, first_ride(), last_ride(),
                     delay_of(schedule, seats, first_ride(), last_ride())) == watch_criterion::none;
}

std::vector<departure_id> delayed_into_limits(timetable const& schedule,
                                              availability const& seats,
                                              watch_wish const& wish) {
  auto const fits = [&](direct_journey const& way, journey_delay delay) {
    return failed_time(schedule, wish, way, way, delay) == watch_criterion::none;
  };
  auto out = std::vector<departure_id>{};
  for (auto const& between : wish.ways) {
    auto const from = resolve_place(schedule, between.from);
    auto const to = resolve_place(schedule, between.to);
    for (auto const day : wish.boarding_days()) {
      for (auto const& way : direct_journeys(schedule, from, to, day)) {
        auto const delay = delay_of(schedule, seats, way, way);
        auto const is_on_time = delay.departure == seconds{0} && delay.arrival == seconds{0};
        if (!is_on_time && fits(way, delay) && !fits(way, {})) {
          out.push_back(way.departure);
        }
      }
    }
  }
  return out;
}

std::optional<direct_journey> way_of(timetable const& schedule, watched_leg const& leg) {
  auto const from = schedule.station_by_code(leg.from);
  auto const to = schedule.station_by_code(leg.to);
  if (!from || !to) {
    return std::nullopt;
  }
  return find_ride(
      schedule,
      {.way = {.departure = leg.departure}, .number = leg.number, .stations = {*from, *to}});
}

std::vector<watch_option> options_of(timetable const& schedule,
                                     availability const& seats,
                                     sale_limits const& limits,
                                     watch_wish const& wish,
                                     instant now) {
  return option_search{schedule, seats, limits, wish, now}.run();
}

}  // namespace chepiao
