#pragma once

#include <algorithm>

#include "platform/base/clock.h"

namespace chepiao {

// A clock that begins no earlier than what a journal holds, though the wall clock was set back
// since that was written. It then goes a tenth slower than the wall clock until both agree: what is
// to end in a minute does so a few seconds late, and not after all the time that the wall clock
// lost. Any thread.
class catching_up_clock final : public clock {
 public:
  // `wall` outlives it.
  catching_up_clock(clock const& wall, instant at_least)
      : wall_{wall}, began_{wall.now()}, ahead_{std::max(at_least - began_, milliseconds{0})} {}

  instant now() const override {
    auto const there = wall_.now();
    return there + std::max(ahead_ - (there - began_) / 10, milliseconds{0});
  }
  std::uint64_t jumps() const override { return wall_.jumps(); }

 private:
  clock const& wall_;
  instant began_;
  milliseconds ahead_;
};

}  // namespace chepiao
