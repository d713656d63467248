#include "platform/runtime/interruptible_sleep.h"

namespace chepiao {

bool interruptible_sleep::wait(milliseconds time) {
  auto lock = std::unique_lock{mutex_};
  changed_.wait_for(lock, time, [this] {
    return is_woken_ || (is_stopped_ && mode_ == after_stop::return_at_once);
  });
  is_woken_ = false;
  return !is_stopped_;
}

void interruptible_sleep::wake() {
  auto const lock = std::lock_guard{mutex_};
  is_woken_ = true;
  changed_.notify_all();
}

bool interruptible_sleep::is_over() const {
  auto const lock = std::lock_guard{mutex_};
  return is_stopped_;
}

void interruptible_sleep::stop() {
  auto const lock = std::lock_guard{mutex_};
  is_woken_ = true;
  is_stopped_ = true;
  changed_.notify_all();
}

}  // namespace chepiao
