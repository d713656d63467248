#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "platform/base/money.h"
#include "sales/inventory/free_view.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// People still expected to ask for a stretch until the departure.
struct expected_stretch {
  stretch stops;
  minor_units fare{};
  std::uint64_t people_milli = 0;  // thousandths of a person
};

struct bid_price_terms {
  std::uint32_t futures = 24;  // drawn and averaged, at least 1
  std::uint16_t level_permille =
      150;  // by so much a whole day may be busier or quieter, at most 1000
  std::uint64_t seed = 1;
};

// What one more seat is worth on each segment now: the mean over drawn futures, each sold as well
// as hindsight allows on the seats that are free. Whole numbers only; the same for the same input.
std::vector<minor_units> solve_bid_prices(free_view const&,
                                          std::span<expected_stretch const>,
                                          bid_price_terms const&);

}  // namespace chepiao
