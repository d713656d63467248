#include "catalog/routing/planner_last_legs.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

namespace chepiao {

planner_last_legs::planner_last_legs(planner_network const& network,
                                     planner_ends const& ends,
                                     planner_days& days,
                                     std::int32_t earliest_s,
                                     std::int32_t latest_s)
    : network_{network} {
  auto all = std::vector<std::pair<std::uint32_t, entry>>{};
  for (auto const position_of_run : ends.runs_in) {
    auto const& run = network.runs[position_of_run];
    auto const stops = network.stops_of(run);
    auto const add = [&](std::int32_t, std::int32_t start) {
      auto arrives = planner_network::kNever;
      for (auto const& stop : std::views::reverse(stops)) {
        if (ends.origin[stop.station] != 0) {
          arrives = planner_network::kNever;  // later legs do not pass it
          continue;
        }
        if (stop.boards && arrives != planner_network::kNever) {
          all.emplace_back(stop.station, entry{start + stop.departs_s, arrives});
        }
        if (stop.alights && ends.destination[stop.station] != 0) {
          arrives = start + stop.arrives_s;
        }
      }
    };
    days.each(run, stops.front(), stops.back(), earliest_s, latest_s, add);
  }
  by_station_ = {network.inward.groups(), all};
  for (auto s = std::size_t{0}; s < by_station_.groups(); ++s) {
    auto const here = by_station_.of(s);
    std::ranges::sort(here, {}, &entry::departs_s);
    auto best = planner_network::kNever;
    for (auto& e : std::views::reverse(here)) {
      e.ends_s = best = std::min(best, e.ends_s);
    }
  }
}

std::int32_t planner_last_legs::ends_s(std::uint32_t station, std::int32_t arrives_s) const {
  auto best = planner_network::kNever;
  for (auto const& way : network_.onward.of(station)) {
    auto const here = by_station_.of(way.station);
    auto const next =
        std::ranges::lower_bound(here, arrives_s + way.least_s, {}, &entry::departs_s);
    if (next != here.end()) {
      best = std::min(best, next->ends_s);
    }
  }
  return best;
}

}  // namespace chepiao
