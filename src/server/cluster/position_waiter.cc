#include "server/cluster/position_waiter.h"

#include <algorithm>
#include <exception>
#include <iterator>
#include <utility>

#include "platform/base/failure.h"

namespace chepiao::api {

position_waiter::position_waiter(milliseconds timeout, std::size_t waiting_max)
    : timeout_{timeout}, waiting_max_{waiting_max} {
  thread_.start([this] { return end_due_waits(); });
}

position_waiter::~position_waiter() {
  stop();
}

void position_waiter::wait(std::uint64_t seq, callback done) {
  auto lock = std::unique_lock{mutex_};
  auto const is_reached = seq <= reached_;
  if (is_reached || is_stopped_ || waiting_.size() >= waiting_max_) {
    lock.unlock();
    return done(is_reached);
  }
  waiting_.push_back({seq, std::chrono::steady_clock::now() + timeout_, std::move(done)});
  if (waiting_.size() == 1) {
    thread_.ring();
  }
}

void position_waiter::advance_to(std::uint64_t seq) {
  auto const lock = std::scoped_lock{mutex_};
  if (std::exchange(reached_, seq) != seq && !waiting_.empty()) {
    thread_.ring();
  }
}

bool position_waiter::has_waiters() const {
  auto const lock = std::scoped_lock{mutex_};
  return !waiting_.empty();
}

void position_waiter::stop() {
  {
    auto const lock = std::scoped_lock{mutex_};
    is_stopped_ = true;
  }
  thread_.stop();
  end_due_waits();
}

milliseconds position_waiter::end_due_waits() {
  auto lock = std::unique_lock{mutex_};
  auto const now = std::chrono::steady_clock::now();
  auto const reached = reached_;
  auto const ended = std::ranges::stable_partition(waiting_, [&](waiter const& each) {
    return !is_stopped_ && each.seq > reached && each.deadline > now;
  });
  auto due = std::vector(std::move_iterator{ended.begin()}, std::move_iterator{ended.end()});
  waiting_.erase(ended.begin(), ended.end());
  auto const next = waiting_.empty()
                        ? milliseconds::max()
                        : std::chrono::ceil<milliseconds>(waiting_.front().deadline - now);
  lock.unlock();
  for (auto& each : due) {
    try {
      each.done(each.seq <= reached);
    } catch (std::exception const& e) {  // its dropped responder answers 500
      report_failure("a request", e);
    }
  }
  return next;
}

}  // namespace chepiao::api
