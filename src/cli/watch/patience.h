#pragma once

#include <condition_variable>
#include <mutex>

#include "platform/base/instant.h"

namespace chepiao::upstream {

// How the assistant waits, so that a test need not.
class patience {
 public:
  virtual ~patience() = default;
  // False: everything is to stop, now.
  virtual bool wait(milliseconds) = 0;
};

// On the machine's own clock. Any thread.
class real_patience final : public patience {
 public:
  bool wait(milliseconds time) override {
    auto lock = std::unique_lock{mutex_};
    return !bell_.wait_for(lock, time, [this] { return is_over_; });
  }
  void stop() {
    {
      auto const lock = std::lock_guard{mutex_};
      is_over_ = true;
    }
    bell_.notify_all();
  }

 private:
  std::mutex mutex_;
  std::condition_variable bell_;
  bool is_over_ = false;
};

}  // namespace chepiao::upstream
