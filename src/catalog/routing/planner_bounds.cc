#include "catalog/routing/planner_bounds.h"

#include <algorithm>
#include <ranges>

namespace chepiao {
namespace {

constexpr auto kNever = planner_network::kNever;

using times = std::vector<std::int32_t>;

// Betters what is known of each station where one may get on, by riding this run to the destination
// or to where `from_there` knows a way.
void ride_back(planner_network const& network,
               planner_network::run const& run,
               planner_ends const& ends,
               times const* from_there,
               times& after_departure) {
  auto arrival = kNever;
  for (auto const& stop : std::views::reverse(network.stops_of(run))) {
    if (ends.origin[stop.station] != 0) {
      arrival = kNever;  // later legs do not pass it
      continue;
    }
    if (stop.boards && arrival != kNever) {
      auto& known = after_departure[stop.station];
      known = std::min(known, arrival - stop.departs_s);
    }
    if (stop.alights) {
      if (ends.destination[stop.station] != 0) {
        arrival = std::min(arrival, stop.arrives_s);
      } else if (from_there != nullptr && (*from_there)[stop.station] != kNever) {
        arrival = std::min(arrival, stop.arrives_s + (*from_there)[stop.station]);
      }
    }
  }
}

times after_changing(planner_network const& network, times const& after_departure) {
  auto out = times(after_departure.size(), kNever);
  for (auto to = std::size_t{0}; to < out.size(); ++to) {
    if (after_departure[to] == kNever) {
      continue;
    }
    for (auto const& way : network.inward.of(to)) {
      out[way.station] = std::min(out[way.station], way.least_s + after_departure[to]);
    }
  }
  return out;
}

}  // namespace

planner_bounds::planner_bounds(planner_network const& network,
                               planner_ends const& ends,
                               std::size_t legs_max) {
  auto after_departure = times(ends.origin.size(), kNever);
  for (auto const run : ends.runs_in) {
    ride_back(network, network.runs[run], ends, nullptr, after_departure);
  }
  for (auto legs = std::size_t{1}; legs <= legs_max; ++legs) {
    if (legs > 1) {
      for (auto const& run : network.runs) {
        ride_back(network, run, ends, &after_arrival_.back(), after_departure);
      }
    }
    after_arrival_.push_back(after_changing(network, after_departure));
  }
}

}  // namespace chepiao
