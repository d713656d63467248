#pragma once

#include <cstdint>
#include <utility>

#include "platform/base/money.h"

namespace chepiao {

// Divides an amount in proportion to weights that come one by one. Rounding the running sum makes
// the shares add up, with none above its weight unless the amount is above their total.
class proportional_shares {
 public:
  proportional_shares(minor_units amount, minor_units weights) : amount_{amount}, all_{weights} {}

  minor_units next(minor_units weight) {
    __extension__ using wide = __int128;
    seen_ += weight;
    auto const up_to_here = seen_ == all_ ? amount_
                                          : minor_units{static_cast<std::int64_t>(
                                                wide{count(seen_)} * count(amount_) / count(all_))};
    return up_to_here - std::exchange(given_, up_to_here);
  }

 private:
  minor_units amount_;
  minor_units all_;
  minor_units seen_{};
  minor_units given_{};
};

}  // namespace chepiao
