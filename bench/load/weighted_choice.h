#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "bench/load/random.h"

namespace chepiao::load {

// Discrete distribution over the indexes of its weights.
class weighted_choice {
 public:
  void add(double weight) { sums_.push_back(weight + (sums_.empty() ? 0 : sums_.back())); }
  std::size_t size() const { return sums_.size(); }

  // Requires size() > 0.
  std::size_t draw(random& rng) const {
    auto const found = std::ranges::upper_bound(sums_, rng.fraction() * sums_.back());
    return std::min(static_cast<std::size_t>(found - sums_.begin()), sums_.size() - 1);
  }

 private:
  std::vector<double> sums_;
};

}  // namespace chepiao::load
