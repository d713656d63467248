#include "server/middleware/slow_lane.h"

#include <chrono>
#include <utility>

namespace chepiao::api {
namespace {

// Whoever waits here waits for seconds; and a clock that is set must not hold anybody.
constexpr auto kLook = std::chrono::milliseconds{20};

}  // namespace

slow_lane::slow_lane(clock const& time, std::function<bool()> is_quiet)
    : time_{time}, is_quiet_{std::move(is_quiet)} {
  worker_.start([this] { return release_due(); });
}

slow_lane::~slow_lane() {
  stop();
}

void slow_lane::delay(waiting_bay::job work, instant until) {
  auto taken = false;
  {
    auto const lock = std::lock_guard{mutex_};
    taken = !stopped_ && bay_.delay(work, until);
  }
  taken ? worker_.ring() : work(false);
}

void slow_lane::join(waiting_bay::job work) {
  auto taken = false;
  {
    auto const lock = std::lock_guard{mutex_};
    taken = !stopped_ && bay_.join_slow_lane(work);
  }
  taken ? worker_.ring() : work(false);
}

milliseconds slow_lane::release_due() {
  auto lock = std::unique_lock{mutex_};
  if (bay_.size() == 0) {
    return milliseconds::max();
  }
  auto due = bay_.take_due(time_.now(), is_quiet_());
  lock.unlock();
  for (auto& each : due) {
    each(true);
  }
  return due.empty() ? kLook : milliseconds{0};
}

void slow_lane::stop() {
  worker_.stop();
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
