#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <vector>

#include "platform/base/instant.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::api {

// The requests that wait for a follower to reach a journal position. Any thread.
class position_waiter {
 public:
  using callback = std::move_only_function<void(bool is_reached)>;

  position_waiter(milliseconds timeout, std::size_t waiting_max);
  ~position_waiter();  // stop()

  // Calls back once: within the call if the position is reached or too many wait, else on this
  // class's thread.
  void wait(std::uint64_t seq, callback);
  void advance_to(std::uint64_t seq);
  bool has_waiters() const;
  // Ends all waits. Later ones end at once.
  void stop();

 private:
  struct waiter {
    std::uint64_t seq = 0;
    std::chrono::steady_clock::time_point deadline;
    callback done;
  };

  milliseconds end_due_waits();

  milliseconds const timeout_;
  std::size_t const waiting_max_;
  mutable std::mutex mutex_;
  std::uint64_t reached_ = 0;
  bool is_stopped_ = false;
  std::vector<waiter> waiting_;  // by deadline
  bell_thread thread_{"positions"};
};

}  // namespace chepiao::api
