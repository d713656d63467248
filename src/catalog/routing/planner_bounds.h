#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "catalog/routing/planner_network.h"

namespace chepiao {

// Which stations a question names.
struct planner_ends {
  std::vector<std::uint8_t> origin;       // by station: 1 or 0
  std::vector<std::uint8_t> destination;  // by station
  std::vector<std::uint32_t> runs_in;  // positions of the runs that take people to the destination
};

// The least time from arriving at a station to arriving at the destination with at most so many
// more legs, whatever the day and the hour; kNever when there is no way. Never more than what a
// journey really takes.
class planner_bounds {
 public:
  planner_bounds(planner_network const&, planner_ends const&, std::size_t legs_max);

  // Requires 1 <= legs <= legs_max.
  std::vector<std::int32_t> const& after_arrival(std::size_t legs) const {
    return after_arrival_[legs - 1];
  }

 private:
  std::vector<std::vector<std::int32_t>> after_arrival_;
};

}  // namespace chepiao
