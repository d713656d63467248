#pragma once

#include <condition_variable>
#include <mutex>
#include <utility>

#include "platform/base/instant.h"

namespace chepiao::agent {

// How the agent waits, so that a test need not.
class patience {
 public:
  virtual ~patience() = default;
  // So long, or until there is news.
  virtual void wait(milliseconds) = 0;
  virtual void wake() = 0;           // there is news; any thread
  virtual bool is_over() const = 0;  // the agent is to end
};

// On the machine's own clock. Any thread.
class real_patience final : public patience {
 public:
  void wait(milliseconds time) override {
    auto lock = std::unique_lock{mutex_};
    bell_.wait_for(lock, time, [this] { return is_news_; });
    is_news_ = false;
  }
  void wake() override { ring(false); }
  bool is_over() const override {
    auto const lock = std::lock_guard{mutex_};
    return is_over_;
  }
  void stop() { ring(true); }

 private:
  void ring(bool for_ever) {
    {
      auto const lock = std::lock_guard{mutex_};
      is_news_ = true;
      is_over_ = is_over_ || for_ever;
    }
    bell_.notify_all();
  }

  std::mutex mutable mutex_;
  std::condition_variable bell_;
  bool is_news_ = false;
  bool is_over_ = false;
};

}  // namespace chepiao::agent
