#pragma once

#include <algorithm>
#include <cstdint>

namespace chepiao {

// Token bucket, stored as the time at which it is full again (the generic cell rate algorithm,
// ITU-T I.371). Times, costs and capacities are in one unit of the caller's choice: a cost is the
// time that its tokens take to refill. Zero bytes are a full bucket. Not thread-safe.
class token_bucket {
 public:
  std::int64_t time_to_full(std::int64_t now) const {
    return std::max(full_at_ - now, std::int64_t{0});
  }
  // How long until `cost` can be taken; 0 if it can now.
  std::int64_t time_to_take(std::int64_t now, std::int64_t cost, std::int64_t capacity) const {
    return std::max(time_to_full(now) + cost - capacity, std::int64_t{0});
  }
  // Like time_to_take, and takes `cost` if that is 0.
  std::int64_t take(std::int64_t now, std::int64_t cost, std::int64_t capacity) {
    auto const wait = time_to_take(now, cost, capacity);
    if (wait == 0) {
      full_at_ = std::max(full_at_, now) + cost;
    }
    return wait;
  }
  void refund(std::int64_t cost) { full_at_ -= cost; }
  // Keeps the number of tokens when the capacity changes, as far as they fit.
  void resize(std::int64_t old_capacity, std::int64_t capacity) {
    full_at_ += capacity - old_capacity;
  }
  // After the clock was set back the bucket would be less than empty. Makes it just empty.
  void clamp(std::int64_t now, std::int64_t capacity) {
    full_at_ = std::min(full_at_, now + capacity);
  }

 private:
  std::int64_t full_at_ = 0;
};

}  // namespace chepiao
