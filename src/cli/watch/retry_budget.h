#pragma once

#include <algorithm>

#include "platform/base/instant.h"

namespace chepiao::upstream {

// How often a service in trouble may be asked again, over all its machines: ten times in a row,
// then once for ten requests that went well, and once a minute in any case. So those who ask add
// little to its load just when it has too much, and neither many machines nor a host that answers
// now and then is a way around that. As in "Handling Overload" of Google's book on site
// reliability.
class retry_budget {
 public:
  // Whether one more is within it; then it is spent.
  bool take(instant now) {
    refill(now);
    auto const is_there = parts_ >= kRetry;
    parts_ -= is_there ? kRetry : 0;
    return is_there;
  }
  void earn() { parts_ = std::min(parts_ + 1, kMost); }
  // When there will be one, if nothing is earned meanwhile.
  instant next(instant now) const {
    return parts_ >= kRetry ? now : std::max(now, filled_at_ + kRefill);
  }

 private:
  static constexpr auto kRetry = 10;  // parts, of which a request that went well earns one
  static constexpr auto kMost = 10 * kRetry;
  static constexpr auto kRefill = seconds{60};

  void refill(instant now) {
    if (parts_ >= kRetry) {
      filled_at_ = now;
    } else if (now - filled_at_ >= kRefill) {
      parts_ += kRetry;
      filled_at_ = now;
    }
  }

  int parts_ = kMost;
  instant filled_at_{};
};

}  // namespace chepiao::upstream
