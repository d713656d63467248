#include "platform/http_client/lookups.h"

#include <utility>

#include <pthread.h>

namespace chepiao::outbound {

lookups::lookups(resolver& names, std::size_t threads) : names_{names} {
  for (auto i = std::size_t{0}; i < threads; ++i) {
    auto& made = threads_.emplace_back([this] { run(); });
    ::pthread_setname_np(made.native_handle(), "names");
  }
}

lookups::~lookups() {
  stop();
}

void lookups::ask(std::string host, clock::time_point deadline, on_found tell) {
  {
    auto const guard = std::lock_guard{mutex_};
    queue_.push_back({.host = std::move(host), .deadline = deadline, .tell = std::move(tell)});
  }
  changed_.notify_one();
}

void lookups::stop() {
  {
    auto const guard = std::lock_guard{mutex_};
    is_stopping_ = true;
  }
  changed_.notify_all();
  threads_.clear();
}

void lookups::run() {
  auto lock = std::unique_lock{mutex_};
  while (true) {
    changed_.wait(lock, [&] { return is_stopping_ || !queue_.empty(); });
    if (is_stopping_) {
      return;
    }
    auto next = std::move(queue_.front());
    queue_.pop_front();
    lock.unlock();
    if (clock::now() < next.deadline) {
      next.tell(names_.addresses_of(next.host));
    }
    lock.lock();
  }
}

}  // namespace chepiao::outbound
