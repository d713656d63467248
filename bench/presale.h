#pragma once

#include <cstdint>
#include <vector>

#include "bench/load/random.h"
#include "sales/inventory/stretch.h"

namespace chepiao::bench {

// One run and who wants to travel on it, as the days have it in common: how many people ask for
// each stretch and when. A day differs from it by how busy it is, how busy each stretch is, and by
// chance.
class presale {
 public:
  struct request {
    std::size_t pair = 0;  // of stops
    double at = 0;         // from 0, the start of the sale, to 1, the departure
  };
  struct pair {
    stretch stops;
    double share = 0;       // of all who ask
    double lean = 1;        // above 1: they come early
    std::int64_t fare = 0;  // falls with the distance, by kilometre
    std::int64_t segments = 0;
  };

  presale(std::uint16_t segments, std::uint64_t seed);

  std::vector<pair> const& pairs() const { return pairs_; }
  std::uint16_t segments() const { return segments_; }

  // Everybody who asks on one day, in order, when `seat_segments` are asked for on a mean day.
  std::vector<request> day(double seat_segments, std::uint64_t seed) const;

 private:
  std::uint16_t segments_;
  std::vector<pair> pairs_;
};

}  // namespace chepiao::bench
