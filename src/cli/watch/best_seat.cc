#include "cli/watch/best_seat.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace chepiao::upstream {
namespace {

std::size_t place_in(std::vector<std::string> const& liked, std::string_view name) {
  return static_cast<std::size_t>(std::ranges::find(liked, name) - liked.begin());
}

// With a change: every one of its trains.
template <typename Suits>
bool all_trains(train_row const& train, Suits suits) {
  return train.parts.empty() ? suits(train.number)
                             : std::ranges::all_of(train.parts, suits, &train_part::number);
}

bool will_do(wanted_journey const& wish, wanted_way const& codes, train_row const& train) {
  auto const is_in = [](std::vector<std::string> const& list, std::string const& number) {
    return place_in(list, number) < list.size();
  };
  auto const is_named = wish.trains.empty() || all_trains(train, [&](std::string const& number) {
                          return is_in(wish.trains, number);
                        });
  auto const is_denied = !all_trains(
      train, [&](std::string const& number) { return !is_in(wish.not_trains, number); });
  auto const is_strict =
      !wish.only_these_stations || (train.from == codes.from && train.to == codes.to);
  return is_named && !is_denied && is_strict && train.leaves >= wish.leaves_from &&
         train.leaves <= wish.leaves_until &&
         (wish.minutes_max == 0 || train.takes <= wish.minutes_max);
}

bool is_affordable(wanted_journey const& wish, seats_left const& seats) {
  return wish.tenths_max == 0 || (seats.tenths > 0 && seats.tenths <= wish.tenths_max);
}

// The best of what `fits`, by the order in which things are liked.
template <typename Fits>
std::optional<seat_chance> best_of(wanted_journey const& wish,
                                   wanted_way const& codes,
                                   std::vector<train_row> const& trains,
                                   std::size_t people,
                                   Fits fits) {
  using rank = std::tuple<std::size_t, std::size_t, int>;
  auto best = std::optional<std::pair<rank, seat_chance>>{};
  for (auto const& train : trains) {
    if (!will_do(wish, codes, train)) {
      continue;
    }
    for (auto i = std::size_t{0}; i < wish.classes.size(); ++i) {
      auto const* const kind = seat_kind_of(wish.classes[i]);
      auto const seats = std::ranges::find(train.seats, kind, &seats_left::kind);
      if (seats == train.seats.end() || !is_affordable(wish, *seats) || !fits(train, *seats)) {
        continue;
      }
      auto const time = train.parts.empty() ? train.leaves : train.leaves + train.takes;
      auto const here = rank{place_in(wish.trains, train.number), i, time};
      if (!best || here < best->first) {
        best = {here, {train, kind, people}};
      }
    }
  }
  return best ? std::optional{std::move(best->second)} : std::nullopt;
}

}  // namespace

std::optional<seat_chance> best_seat(wanted_journey const& wish,
                                     wanted_way const& codes,
                                     std::vector<train_row> const& trains,
                                     is_resting const& rests) {
  auto const all = std::max(wish.people.size(), std::size_t{1});
  auto const fewest = wish.fewest == 0 ? all : wish.fewest;
  for (auto people = all; people >= fewest; --people) {
    auto found = best_of(wish, codes, trains, people, [&](auto const& train, auto const& seats) {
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
                                    wanted_way const& codes,
                                    std::vector<train_row> const& trains) {
  auto out = std::vector<train_row>{};
  std::ranges::copy_if(trains, std::back_inserter(out),
                       [&](train_row const& each) { return will_do(wish, codes, each); });
  return out;
}

std::optional<seat_chance> best_to_wait_for(wanted_journey const& wish,
                                            wanted_way const& codes,
                                            std::vector<train_row> const& trains) {
  return best_of(wish, codes, trains, wish.people.size(), [](auto const& train, auto const& seats) {
    return train.may_wait && seats.count == 0;
  });
}

}  // namespace chepiao::upstream
