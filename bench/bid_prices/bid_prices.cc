#include "bench/bid_prices/bid_prices.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao {

std::uint16_t bid_price_policy::admitted(free_view const& seats,
                                         place_class_id place_class,
                                         sale_request const& asked) const {
  auto const found =
      std::ranges::find(prices_.classes, place_class, &bid_prices::of_class::place_class);
  if (found != prices_.classes.end()) {
    CHECK(std::to_underlying(asked.stops.to) <= found->by_segment.size());
    auto worth = minor_units{0};
    for (auto at = std::to_underlying(asked.stops.from); at < std::to_underlying(asked.stops.to);
         ++at) {
      worth += found->by_segment[at];
    }
    if (asked.fare < worth) {
      return 0;
    }
  }
  return seats.free(asked.stops);
}

}  // namespace chepiao
