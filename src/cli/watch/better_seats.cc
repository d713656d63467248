#include "cli/watch/better_seats.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include "cli/watch/best_seat.h"
#include "cli/watch/order_words.h"

namespace chepiao::upstream {
namespace {

std::size_t rank_of_class(wanted_journey const& job, seat_kind const* seat) {
  return static_cast<std::size_t>(std::ranges::find(job.classes, seat, seat_kind_of) -
                                  job.classes.begin());
}

}  // namespace

ticket_rank rank_of_ticket(wanted_journey const& job, own_order const& order) {
  return {.train = order.rides.size() > 1
                       ? job.trains.size() + 1
                       : train_numbers{job.trains}.rank_of(listed_names_of(order.rides.front())),
          .seat = rank_of_class(job, order.seat)};
}

std::vector<better_seat> better_seats(wanted_journey const& job,
                                      own_order const& held,
                                      std::vector<train_row> const& trains) {
  auto const now = rank_of_ticket(job, held);
  auto const wanted = train_numbers{job.trains};
  auto const held_numbers = listed_names_of(held.rides.front());
  auto const people = held.passengers.size() / held.rides.size();
  auto out = std::vector<better_seat>{};
  for (auto const& train : trains) {
    auto numbers = train.other_numbers;
    numbers.push_back(train.number);
    auto const is_same = held.rides.size() == 1 &&
                         std::ranges::find_first_of(numbers, held_numbers) != numbers.end();
    if (train.delay > 0 && !is_same) {
      continue;  // it was preferred for its scheduled times
    }
    for (auto const& seats : train.seats) {
      auto const rank = ticket_rank{.train = is_same ? now.train : wanted.rank_of(numbers),
                                    .seat = rank_of_class(job, seats.kind)};
      auto const is_better = rank != now && rank.train <= now.train && rank.seat <= now.seat &&
                             rank.seat < job.classes.size();
      if (is_better && train.is_open && std::cmp_greater_equal(seats.count, people) &&
          is_affordable(job, seats)) {
        out.push_back({.train = train, .seat = seats.kind, .rank = rank, .is_same_train = is_same});
      }
    }
  }
  std::ranges::sort(out, {}, [](better_seat const& each) {
    return std::tuple{each.rank, !each.is_same_train, each.train.leaves};
  });
  return out;
}

bool is_within_job(wanted_journey const& job, own_order const& order) {
  auto const rank = rank_of_ticket(job, order);
  return rank.train < std::max(job.trains.size(), std::size_t{1}) &&
         rank.seat < job.classes.size() &&
         std::ranges::all_of(
             order.people,
             [&](std::string const& name) {
               return std::ranges::find(job.people, name, &wanted_person::name) != job.people.end();
             });
}

}  // namespace chepiao::upstream
