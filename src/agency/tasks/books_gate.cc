#include "agency/tasks/books_gate.h"

#include <stdexcept>
#include <utility>

namespace chepiao::bureau {

void books_gate::belongs_to(std::thread::id writer, std::function<void()> call) {
  auto const lock = std::lock_guard{mutex_};
  writer_ = writer;
  call_ = std::move(call);
}

void books_gate::telling(std::uint64_t seq) {
  auto const lock = std::lock_guard{mutex_};
  told_ = seq;
}

void books_gate::entered() {
  auto const lock = std::lock_guard{mutex_};
  entered_ = told_;
  moved_.notify_all();
}

void books_gate::set_stuck(bool is) {
  auto const lock = std::lock_guard{mutex_};
  is_stuck_ = is;
  moved_.notify_all();
}

bool books_gate::is_called_for() const {
  auto const lock = std::lock_guard{mutex_};
  return called_for_ > entered_;
}

void books_gate::pass() const {
  auto lock = std::unique_lock{mutex_};
  auto const wanted = told_;
  if (entered_ >= wanted || std::this_thread::get_id() == writer_) {
    return;
  }
  called_for_ = wanted;
  lock.unlock();  // it takes the writer's mutex, under which set_stuck is called
  call_();
  lock.lock();
  moved_.wait(lock, [&] { return entered_ >= wanted || is_stuck_; });
  if (entered_ < wanted) {
    throw std::runtime_error{"the agencies' books are behind their journal"};
  }
}

}  // namespace chepiao::bureau
