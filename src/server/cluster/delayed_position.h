#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <utility>

namespace chepiao::app {

// The position that the journal had a fixed time ago. Whatever has not reached it lags by more than
// that time. Not thread-safe.
class delayed_position {
 public:
  using time_point = std::chrono::steady_clock::time_point;

  explicit delayed_position(std::chrono::milliseconds delay) : delay_{delay} {}

  // Times do not decrease from call to call.
  void observe(std::uint64_t seq, time_point now) {
    if (seq > (recent_.empty() ? due_ : recent_.back().second)) {
      recent_.emplace_back(now, seq);
    }
    for (; !recent_.empty() && recent_.front().first + delay_ <= now; recent_.pop_front()) {
      due_ = recent_.front().second;
    }
  }

  std::uint64_t seq() const { return due_; }

 private:
  std::chrono::milliseconds delay_;
  std::deque<std::pair<time_point, std::uint64_t>> recent_;
  std::uint64_t due_ = 0;
};

}  // namespace chepiao::app
