#include "agency/dispatch/held_lease.h"

#include <algorithm>

namespace chepiao::agency {
namespace {

constexpr auto kHostTakes = milliseconds{10'000};

}  // namespace

// The answer may have been on its way for long, and the machine asleep: only that the server said
// it after it was asked is certain.
void held_lease::hear(milliseconds asked_at, milliseconds lasts) {
  ends_at_ = std::max(ends_at_, asked_at + lasts);
  longest_ = std::max(longest_, lasts);
}

bool held_lease::allows_change(milliseconds now) const {
  return !is_over(now) && ends_at_ - now >= std::min(longest_ / 2, kHostTakes);
}

}  // namespace chepiao::agency
