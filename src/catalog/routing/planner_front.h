#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "catalog/routing/planner_network.h"

namespace chepiao {

// The earliest known arrival at the destination for those who leave at a rank or later.
class planner_front {
 public:
  explicit planner_front(std::size_t ranks) : arrival_(ranks, planner_network::kNever) {}

  // Would an arrival at that time, or a later one, add nothing?
  bool beats(std::uint32_t rank, std::int32_t arrives_s) const {
    return arrival_[rank] <= arrives_s;
  }

  // The lowest rank, from `rank` on, whose arrival at that time would add something; the number of
  // ranks when there is none.
  std::size_t first_useful(std::int32_t arrives_s, std::size_t rank = 0) const {
    auto const from = arrival_.begin() + static_cast<std::ptrdiff_t>(rank);
    return static_cast<std::size_t>(std::upper_bound(from, arrival_.end(), arrives_s) -
                                    arrival_.begin());
  }

  void add(std::uint32_t rank, std::int32_t arrives_s) {
    for (auto i = static_cast<std::size_t>(rank) + 1; i > 0 && arrival_[i - 1] > arrives_s; --i) {
      arrival_[i - 1] = arrives_s;
    }
  }

 private:
  std::vector<std::int32_t> arrival_;  // by rank, never falling
};

}  // namespace chepiao
