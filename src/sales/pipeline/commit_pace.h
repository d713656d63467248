#pragma once

#include <chrono>
#include <cstddef>

namespace chepiao {

// The least time from the start of one commit to the start of the next. A crowd is served faster
// with fewer, larger commits, but a few clients would only wait.
class commit_pace {
 public:
  using time_point = std::chrono::steady_clock::time_point;

  std::chrono::microseconds interval_after(time_point began, std::size_t answers) {
    if (answers > kFewClients) crowded_until_ = began + kCrowdRemembered;
    return began < crowded_until_ ? kCrowdedInterval : std::chrono::microseconds{0};
  }

 private:
  static constexpr auto kFewClients = std::size_t{64};
  static constexpr auto kCrowdedInterval = std::chrono::microseconds{2000};
  // Most of a crowd's requests are on the network at any time, so only some batches show its size.
  static constexpr auto kCrowdRemembered = std::chrono::milliseconds{100};

  time_point crowded_until_{};
};

}  // namespace chepiao
