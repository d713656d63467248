#pragma once

#include "platform/base/instant.h"

namespace chepiao::agency {

// A lease as the terminal that has it knows it. Times are those of a clock that runs on while the
// machine sleeps and is never set.
class held_lease {
 public:
  held_lease() = default;
  // `asked_at`: when the request was sent whose answer said that it lasts so long.
  held_lease(milliseconds asked_at, milliseconds lasts) { hear(asked_at, lasts); }

  void hear(milliseconds asked_at, milliseconds lasts);
  // The server no longer names it.
  void lose() { is_lost_ = true; }

  bool is_over(milliseconds now) const { return is_lost_ || now >= ends_at_; }
  // May something be changed at the host now? It may take its time.
  bool allows_change(milliseconds now) const;

 private:
  milliseconds ends_at_{0};
  milliseconds longest_{0};
  bool is_lost_ = false;
};

}  // namespace chepiao::agency
