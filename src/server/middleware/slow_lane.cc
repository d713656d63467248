#include "server/middleware/slow_lane.h"

#include <chrono>
#include <utility>

namespace chepiao::api {
namespace {

// Whoever waits here waits for seconds; and a clock that is set must not hold anybody.
constexpr auto kLook = std::chrono::milliseconds{20};

}  // namespace

slow_lane::slow_lane(clock const& time, std::function<bool()> is_quiet)
    : time_{time},
      is_quiet_{std::move(is_quiet)},
      thread_{[this](std::stop_token const& stop) { run(stop); }} {}

slow_lane::~slow_lane() {
  stop();
}

void slow_lane::delay(waiting_bay::job work, instant until) {
  auto taken = false;
  {
    auto const lock = std::lock_guard{mutex_};
    taken = !stopped_ && bay_.delay(work, until);
  }
  taken ? wake_.notify_one() : work(false);
}

void slow_lane::join(waiting_bay::job work) {
  auto taken = false;
  {
    auto const lock = std::lock_guard{mutex_};
    taken = !stopped_ && bay_.join_slow_lane(work);
  }
  taken ? wake_.notify_one() : work(false);
}

void slow_lane::run(std::stop_token const& stop) {
  auto lock = std::unique_lock{mutex_};
  while (wake_.wait(lock, stop, [this] { return bay_.size() > 0; }) && !stop.stop_requested()) {
    auto due = bay_.take_due(time_.now(), is_quiet_());
    lock.unlock();
    for (auto& each : due) {
      each(true);
    }
    lock.lock();
    if (due.empty()) {
      wake_.wait_for(lock, stop, kLook, [] { return false; });
    }
  }
}

void slow_lane::stop() {
  thread_.request_stop();
  if (thread_.joinable()) {
    thread_.join();
  }
  auto left = std::vector<waiting_bay::job>{};
  {
    auto const lock = std::lock_guard{mutex_};
    stopped_ = true;
    left = bay_.take_all();
  }
  for (auto& each : left) {
    each(false);
  }
}

}  // namespace chepiao::api
