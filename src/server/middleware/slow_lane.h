#pragma once

#include <functional>
#include <mutex>

#include "identity/abuse/waiting_bay.h"
#include "platform/base/clock.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::api {

// Requests that wait before they are looked at, and the thread that lets them go on. Any thread.
class slow_lane {
 public:
  // `is_quiet`: does nobody else wait? Both outlive stop().
  slow_lane(clock const&, std::function<bool()> is_quiet);
  ~slow_lane();  // stop()

  // The job is told at once that nothing comes of it when there is no room.
  void delay(waiting_bay::job, instant until);
  void join(waiting_bay::job);

  // Whoever waits is told that nothing comes of it. A second call does nothing.
  void stop();

 private:
  milliseconds release_due();

  clock const& time_;
  std::function<bool()> const is_quiet_;
  std::mutex mutex_;
  waiting_bay bay_{{}};
  bool stopped_ = false;
  bell_thread worker_{"slow-lane"};
};

}  // namespace chepiao::api
