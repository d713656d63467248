#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sales/inventory/stretch.h"

namespace chepiao {

// People who want the same stretch and are worth the same each.
struct wanted_stretch {
  stretch stops;
  std::int64_t value = 0;    // at least 0
  std::uint32_t people = 0;  // who want it
};

// The most that can be sold to people who are all known in advance.
struct best_sale {
  std::int64_t value = 0;
  std::vector<std::uint32_t> sold;   // of each that is wanted
  std::vector<std::int64_t> worths;  // by segment: what one seat more there would add; at least 0
};

// `room[i]` people have room on segment i; who sits where is not asked, so that this is a bound for
// every way to choose seats and to turn people away. Exact: stretches of one line make a flow,
// whose best solution is whole numbers. Where several worths fit, the middle of the least and the
// greatest ones. The same for the same input. Requires stretches within the line.
best_sale sell_best(std::span<std::uint32_t const> room, std::span<wanted_stretch const>);

}  // namespace chepiao
