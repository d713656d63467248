#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "platform/http_client/resolver.h"

namespace chepiao::outbound {

// Looks names up on threads of its own: a server of names that never answers, perhaps on purpose,
// holds one of them for many seconds. Any thread.
class lookups {
 public:
  using clock = std::chrono::steady_clock;
  using on_found = std::move_only_function<void(std::vector<ip_address>)>;

  lookups(resolver&, std::size_t threads);
  ~lookups();  // stop()
  lookups(lookups const&) = delete;
  lookups& operator=(lookups const&) = delete;

  // The callback runs on one of the threads, and not at all when nobody got to it in time. It must
  // not throw. Whoever asks sees to it that they are not too many.
  void ask(std::string host, clock::time_point deadline, on_found);
  void stop();  // waits for those that have begun, drops the others

 private:
  struct question {
    std::string host;
    clock::time_point deadline;
    on_found tell;
  };

  void run();

  resolver& names_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<question> queue_;
  bool is_stopping_ = false;
  std::vector<std::jthread> threads_;
};

}  // namespace chepiao::outbound
