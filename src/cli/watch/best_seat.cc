#include "cli/watch/best_seat.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace chepiao::upstream {
namespace {

// The numbers of each train of a journey.
std::vector<std::vector<std::string>> numbers_of_trains(train_row const& journey) {
  auto out = std::vector<std::vector<std::string>>{};
  auto const add = [&](auto const& train) {
    out.emplace_back(train.other_numbers).push_back(train.number);
  };
  if (journey.parts.empty()) {
    add(journey);
  }
  std::ranges::for_each(journey.parts, add);
  return out;
}

// A job's criteria for the trains of one search, apart from their seats.
struct train_criteria {
  wanted_journey const& job;
  service_day day;
  wanted_way const& codes;
  train_numbers wanted{job.trains};
  train_numbers excluded{job.not_trains};

  // A journey with a change ranks as the worst of its trains.
  std::size_t rank_of(train_row const& journey) const {
    auto worst = std::size_t{0};
    for (auto const& each : numbers_of_trains(journey)) {
      worst = std::max(worst, wanted.rank_of(each));
    }
    return worst;
  }

  watch_criterion first_failed(train_row const& journey, int delay) const {
    if (((job.only_these_stations || codes.is_from_exact) && journey.from != codes.from) ||
        ((job.only_these_stations || codes.is_to_exact) && journey.to != codes.to)) {
      return watch_criterion::route;
    }
    if (!wanted.empty() && rank_of(journey) == job.trains.size()) {
      return watch_criterion::trains;
    }
    if (std::ranges::any_of(numbers_of_trains(journey),
                            [this](auto const& each) { return excluded.contains(each); })) {
      return watch_criterion::excluded_trains;
    }
    auto const leaves = journey.leaves + delay;
    if (!job.window().contains(job.days, day, leaves)) {
      return watch_criterion::window;
    }
    if (!job.window().arrives_in_time(leaves, leaves + journey.takes)) {
      return watch_criterion::arrival;
    }
    return job.minutes_max != 0 && journey.takes > job.minutes_max ? watch_criterion::duration
                                                                   : watch_criterion::none;
  }

  bool accepts(train_row const& journey) const {
    return first_failed(journey, journey.delay) == watch_criterion::none;
  }

  // A delay is no fault of the job's settings.
  watch_criterion first_failed_by_any_time(train_row const& journey) const {
    return accepts(journey) ? watch_criterion::none : first_failed(journey, 0);
  }
};

watch_criterion first_failed_by_seats(wanted_journey const& job, train_row const& journey) {
  auto out = watch_criterion::classes;
  for (auto const& name : job.classes) {
    auto const seats = std::ranges::find(journey.seats, seat_kind_of(name), &seats_left::kind);
    if (seats != journey.seats.end()) {
      out = std::max(out,
                     is_affordable(job, *seats) ? watch_criterion::none : watch_criterion::price);
    }
  }
  return out;
}

// The best of what `fits`, by the order in which things are liked.
template <typename Fits>
std::optional<seat_chance> best_of(train_criteria const& criteria,
                                   std::vector<train_row> const& trains,
                                   std::size_t people,
                                   Fits fits) {
  auto const& wish = criteria.job;
  using rank = std::tuple<std::size_t, std::size_t, int>;
  auto best = std::optional<std::pair<rank, seat_chance>>{};
  for (auto const& train : trains) {
    if (!criteria.accepts(train)) {
      continue;
    }
    for (auto i = std::size_t{0}; i < wish.classes.size(); ++i) {
      auto const* const kind = seat_kind_of(wish.classes[i]);
      auto const seats = std::ranges::find(train.seats, kind, &seats_left::kind);
      if (seats == train.seats.end() || !is_affordable(wish, *seats) || !fits(train, *seats)) {
        continue;
      }
      auto const time = train.parts.empty() ? train.leaves : train.leaves + train.takes;
      auto const here = rank{criteria.rank_of(train), i, time};
      if (!best || here < best->first) {
        best = {here, {train, kind, people}};
      }
    }
  }
  return best ? std::optional{std::move(best->second)} : std::nullopt;
}

}  // namespace

bool is_affordable(wanted_journey const& wish, seats_left const& seats) {
  return wish.tenths_max == 0 || (seats.tenths > 0 && seats.tenths <= wish.tenths_max);
}

std::optional<seat_chance> best_seat(wanted_journey const& wish,
                                     service_day day,
                                     wanted_way const& codes,
                                     std::vector<train_row> const& trains,
                                     is_resting const& rests) {
  auto const all = std::max(wish.people.size(), std::size_t{1});
  auto const fewest = wish.fewest == 0 ? all : wish.fewest;
  auto const criteria = train_criteria{wish, day, codes};
  for (auto people = all; people >= fewest; --people) {
    auto found = best_of(criteria, trains, people, [&](auto const& train, auto const& seats) {
      return train.is_open && std::cmp_greater_equal(seats.count, people) &&
             !rests(train, *seats.kind);
    });
    if (found) {
      return found;
    }
  }
  return std::nullopt;
}

std::vector<train_row> trains_liked(wanted_journey const& wish,
                                    service_day day,
                                    wanted_way const& codes,
                                    std::vector<train_row> const& trains) {
  auto const criteria = train_criteria{wish, day, codes};
  auto out = std::vector<train_row>{};
  std::ranges::copy_if(trains, std::back_inserter(out),
                       [&](train_row const& each) { return criteria.accepts(each); });
  return out;
}

std::vector<train_row> trains_watched(wanted_journey const& job,
                                      service_day day,
                                      wanted_way const& codes,
                                      std::vector<train_row> const& trains) {
  auto const criteria = train_criteria{job, day, codes};
  auto out = std::vector<train_row>{};
  std::ranges::copy_if(trains, std::back_inserter(out), [&](train_row const& each) {
    return criteria.first_failed_by_any_time(each) == watch_criterion::none;
  });
  return out;
}

void tally_trains(match_tally& tally,
                  wanted_journey const& job,
                  service_day day,
                  wanted_way const& codes,
                  std::vector<train_row> const& trains) {
  auto const criteria = train_criteria{job, day, codes};
  for (auto const& journey : trains) {
    auto const failed = criteria.first_failed_by_any_time(journey);
    tally.add_result(failed == watch_criterion::none ? first_failed_by_seats(job, journey)
                                                     : failed);
    for (auto const& each : numbers_of_trains(journey)) {
      tally.add_numbers(each);
    }
  }
}

std::optional<seat_chance> best_to_wait_for(wanted_journey const& wish,
                                            service_day day,
                                            wanted_way const& codes,
                                            std::vector<train_row> const& trains) {
  return best_of(
      {wish, day, codes}, trains, wish.people.size(),
      [](auto const& train, auto const& seats) { return train.may_wait && seats.count == 0; });
}

}  // namespace chepiao::upstream
