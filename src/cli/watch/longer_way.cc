#include "cli/watch/longer_way.h"

#include <algorithm>
#include <array>

namespace chepiao::upstream {
namespace {

// So many stops earlier and later, the cheapest first.
struct longer_by {
  std::ptrdiff_t before = 0;
  std::ptrdiff_t after = 0;
};
constexpr auto kLongerBy =
    std::to_array<longer_by>({{0, 1}, {1, 0}, {0, 2}, {2, 0}, {1, 1}, {0, 3}, {3, 0}});

}  // namespace

or_trouble<std::vector<std::string>> longer_way::stops_of(train_row const& train,
                                                          service_day day,
                                                          patience& waiting) {
  if (auto const known = stops_.find(train.id); known != stops_.end()) {
    return known->second;
  }
  auto found = search_.stops(train, day, waiting);
  if (found) {
    stops_.emplace(train.id, *found);
  }
  return found;
}

or_trouble<std::optional<longer_seats>> longer_way::look(service_day day,
                                                         std::vector<train_row> const& trains,
                                                         patience& waiting) {
  if (trains.empty()) {
    return std::nullopt;
  }
  auto const& train = trains[turn_ % trains.size()];
  auto const by = kLongerBy.at((turn_ / trains.size()) % kLongerBy.size());
  ++turn_;
  auto const stops = stops_of(train, day, waiting);
  if (!stops) {
    return std::unexpected{stops.error()};
  }
  auto const on = std::ranges::find(*stops, train.from);
  auto const off = std::ranges::find(on, stops->end(), train.to);
  if (off == stops->end() || on - stops->begin() < by.before || stops->end() - off <= by.after) {
    return std::nullopt;
  }
  auto const found = search_.trains(day, *(on - by.before), *(off + by.after), waiting);
  if (!found) {
    return std::unexpected{found.error()};
  }
  auto const same = std::ranges::find(*found, train.id, &train_row::id);
  // One that leaves the stop before later in the day is tomorrow's.
  if (same == found->end() || (by.before > 0 && same->leaves >= train.leaves)) {
    return std::nullopt;
  }
  auto out = longer_seats{.train = *same,
                          .rides = search_.name_of(train.from) + " – " + search_.name_of(train.to)};
  // What is wished of times is about the ride.
  out.train.leaves = train.leaves;
  out.train.takes = train.takes;
  out.train.delay = train.delay;
  return out;
}

}  // namespace chepiao::upstream
