#pragma once

#include <array>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

#include "platform/runtime/urgency.h"

namespace chepiao::api {

// A few threads for work that may block (reading SQLite), behind a bounded queue of which each
// urgency has its share; the urgent is done before what else waits.
class worker_pool {
 public:
  struct options {
    std::size_t threads = 2;
    std::size_t queue_max = 256;
    char const* name = "worker";  // of the threads, followed by a number
    int niceness = 0;
  };
  explicit worker_pool(options);
  ~worker_pool();  // stop()

  // Any thread. False: the queue is full for that urgency or the pool has stopped.
  bool run(urgency, std::move_only_function<void()> work);
  // Work that ended with an exception. The pool reports it (failure.h).
  std::uint64_t failures() const;
  // For work that catches and reports an exception itself. Does nothing outside a pool's thread.
  static void count_failure();
  std::size_t waiting() const;

  // Both refuse further work and join the threads. Idempotent; one thread at a time.
  void stop();   // after the running work; queued work never runs
  void drain();  // after all queued work

 private:
  using job = std::move_only_function<void()>;

  void work(std::stop_token const&, options const&);
  job take();  // the most urgent that waits longest; under the mutex

  std::size_t const queue_max_;
  mutable std::mutex mutex_;
  std::condition_variable_any wake_;
  std::array<std::deque<job>, kUrgencies> queue_;
  std::size_t waiting_ = 0;
  std::uint64_t failures_ = 0;
  bool is_closed_ = false;
  std::vector<std::jthread> threads_;
};

}  // namespace chepiao::api
