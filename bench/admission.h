#pragma once

#include <cstdint>
#include <vector>

#include "bench/figure.h"

namespace chepiao::bench {

struct admission_run {
  std::uint16_t seats = 1000;
  std::uint16_t segments = 15;
  std::vector<double> demands{1.0, 1.5, 2.0};  // seat-segments asked for, of all there are
  std::uint64_t days = 50;                     // of each, none of them trained on
  std::uint64_t trained_on = 40;               // other days
};

// What ways to admit sell on whole presales, seats chosen by best fit, as a share of the most that
// hindsight could sell without regard to seats: passenger-segments when those are what counts, and
// revenue when that is. Nobody gives a ticket back.
figures admission(admission_run const&);

}  // namespace chepiao::bench
