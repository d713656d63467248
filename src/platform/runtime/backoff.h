#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>

#include "platform/base/instant.h"

namespace chepiao {

// The delays between attempts: 1 to 32 steps, of which the last one repeats.
class backoff_schedule {
 public:
  constexpr backoff_schedule(std::initializer_list<milliseconds> steps) {
    for (auto const step : steps) {
      steps_.at(size_++) = step;
    }
  }
  static constexpr backoff_schedule exponential(milliseconds first, int factor, milliseconds max) {
    auto out = backoff_schedule{std::min(first, max)};
    for (; out.size_ < kStepsMax && out.steps_[out.size_ - 1] < max; ++out.size_) {
      out.steps_[out.size_] = std::min(out.steps_[out.size_ - 1] * factor, max);
    }
    return out;
  }

  // `retry` is 0 for the delay after the first failure.
  constexpr milliseconds delay(std::size_t retry) const {
    return steps_[std::min(retry, size_ - 1)];
  }
  constexpr std::size_t size() const { return size_; }

 private:
  static constexpr auto kStepsMax = std::size_t{32};

  std::array<milliseconds, kStepsMax> steps_{};
  std::size_t size_ = 0;
};

// The failures of one key, and until when it has to wait. Keep them in an lru_table.
struct backoff_state {
  std::uint32_t failures = 0;
  instant blocked_until{};

  // Failure number `first_delayed`, counted from 1, is the first that blocks.
  void fail(backoff_schedule const& schedule, instant now, std::uint32_t first_delayed = 1) {
    if (++failures >= first_delayed) {
      blocked_until = now + schedule.delay(failures - first_delayed);
    }
  }
  bool is_blocked(instant now) const { return now < blocked_until; }
};

}  // namespace chepiao
