#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

#include "platform/base/instant.h"

namespace chepiao {

// Does a piece of work whenever somebody rings, and when the time has come that the last piece
// named.
class bell_thread {
 public:
  struct pace {
    milliseconds pause{0};          // between two pieces, however often somebody rings
    milliseconds sleep_max{1'000};  // the wall clock may be set
  };
  explicit bell_thread(char const* name) : bell_thread{name, pace{}} {}
  bell_thread(char const* name, pace how) : name_{name}, pace_{how} {}
  ~bell_thread();  // stop()

  // `work` says how long there will be nothing to do; it may throw only storage_failure, which is
  // logged and tried again. Once.
  void start(std::function<milliseconds()> work);
  void ring();  // any thread; also before it starts
  void stop();  // waits for a piece of work that is being done

 private:
  void run();

  char const* name_;
  pace pace_;
  std::function<milliseconds()> work_;
  std::mutex mutex_;
  std::condition_variable bell_;
  bool has_rung_ = false;
  bool is_stopping_ = false;
  std::thread thread_;
};

}  // namespace chepiao
