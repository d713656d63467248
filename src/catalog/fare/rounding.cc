#include "catalog/fare/rounding.h"

namespace chepiao {
namespace {

// A price times the product of several factors does not fit into 64 bits.
using wide = __int128;

}  // namespace

minor_units rounded_share(minor_units amount,
                          std::int64_t factor,
                          std::int64_t divisor,
                          rounding const& how) {
  auto const exact = wide{count(amount)} * factor;
  auto const step = wide{how.step} * divisor;
  auto const down = exact / step;
  auto const rest = exact % step;
  auto goes_up = false;
  switch (how.mode) {
    case rounding_mode::half_up:
      goes_up = rest >= step - rest;
      break;
    case rounding_mode::down:
      break;
    case rounding_mode::up:
      goes_up = rest != 0;
      break;
  }
  return minor_units{static_cast<std::int64_t>((goes_up ? down + 1 : down) * how.step)};
}

minor_units rounded(minor_units amount, rounding const& how) {
  return rounded_share(amount, 1, 1, how);
}

}  // namespace chepiao
