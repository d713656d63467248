#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <thread>

namespace chepiao::bureau {

// People are answered as soon as the journal holds it, and the books are written after that.
// Whoever reads the books calls for them here and waits, so that nobody finds less than was told.
class books_gate {
 public:
  // The writer's thread, which itself may always pass. `call` wakes it, from any thread.
  void belongs_to(std::thread::id writer, std::function<void()> call);
  void telling(std::uint64_t seq);  // somebody hears of that row before the books do
  void entered();                   // all that was told
  void set_stuck(bool);             // nothing can be written: nobody waits
  bool is_called_for() const;

  // Any thread. Throws std::runtime_error when they lack something that was told, and are stuck:
  // who hears "unknown" of a task that was accepted publishes another.
  void pass() const;

 private:
  mutable std::mutex mutex_;
  mutable std::condition_variable moved_;
  mutable std::uint64_t called_for_ = 0;
  std::uint64_t told_ = 0;
  std::uint64_t entered_ = 0;
  bool is_stuck_ = false;
  std::thread::id writer_;
  std::function<void()> call_;
};

}  // namespace chepiao::bureau
