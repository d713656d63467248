#pragma once

#include <cstdint>

#include "platform/base/money.h"

namespace chepiao {

// How an exact amount becomes one that is charged. Steps of 50 fen, half up, are the railway's
// three-way rule: less than 0.25 yuan is dropped, less than 0.75 is 0.5, the rest 1.
enum class rounding_mode : std::uint8_t { half_up, down, up };

struct rounding {
  std::int32_t step = 1;  // minor units, at least 1
  rounding_mode mode = rounding_mode::half_up;
  friend bool operator==(rounding const&, rounding const&) = default;
};

// `amount` x `factor` / `divisor`, rounded once. Requires amount and factor >= 0, divisor >= 1 and
// a result below 2^62.
minor_units rounded_share(minor_units amount,
                          std::int64_t factor,
                          std::int64_t divisor,
                          rounding const&);
minor_units rounded(minor_units amount, rounding const&);

}  // namespace chepiao
