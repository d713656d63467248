#include "platform/runtime/bell_thread.h"

#include <algorithm>
#include <string>
#include <utility>

#include <pthread.h>

#include "platform/base/failure.h"

namespace chepiao {
namespace {

milliseconds run_or_report(char const* name, std::function<milliseconds()> const& work) {
  constexpr auto kRetryAfterFailure = milliseconds{1000};
  try {
    return work();
  } catch (storage_failure const& e) {
    report_failure(std::string{"the background task "} + name, e);
    return kRetryAfterFailure;
  }
}

}  // namespace

bell_thread::~bell_thread() {
  stop();
}

void bell_thread::start(std::function<milliseconds()> work) {
  work_ = std::move(work);
  thread_ = std::thread{[this] { run(); }};
  ::pthread_setname_np(thread_.native_handle(), name_);
}

void bell_thread::ring() {
  {
    auto const lock = std::lock_guard{mutex_};
    has_rung_ = true;
  }
  bell_.notify_one();
}

void bell_thread::stop() {
  {
    auto const lock = std::lock_guard{mutex_};
    is_stopping_ = true;
  }
  bell_.notify_one();
  if (thread_.joinable()) {
    thread_.join();
  }
}

void bell_thread::run() {
  auto lock = std::unique_lock{mutex_};
  while (!is_stopping_) {
    has_rung_ = false;
    lock.unlock();
    auto const nothing_for =
        std::clamp(run_or_report(name_, work_), milliseconds{0}, pace_.sleep_max);
    lock.lock();
    bell_.wait_for(lock, pace_.pause, [this] { return is_stopping_; });
    bell_.wait_for(lock, nothing_for, [this] { return has_rung_ || is_stopping_; });
  }
}

}  // namespace chepiao
