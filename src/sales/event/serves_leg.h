#pragma once

#include <cstddef>
#include <utility>

#include "sales/event/itinerary.h"

namespace chepiao {

// Whether the train, run between these stops, takes passengers from the leg's first station to its
// last.
inline bool serves_leg(itinerary const& run, stop_index from, stop_index to, leg_facts const& leg) {
  auto has_boarded = false;
  for (auto i = std::size_t{std::to_underlying(from)}; i <= std::to_underlying(to); ++i) {
    auto const& stop = run.stops.at(i);
    if (has_boarded && stop.alights && stop.station.id == leg.to.station.id) {
      return true;
    }
    has_boarded = has_boarded || (stop.boards && stop.station.id == leg.from.station.id);
  }
  return false;
}

}  // namespace chepiao
