#pragma once

#include <chrono>
#include <functional>
#include <semaphore>
#include <thread>

namespace chepiao {

// A thread that has a core only while nobody else wants it: it leaves it at once to any other that
// wakes up, where a merely nice one keeps it for some milliseconds. It may stand still for as long
// as others are busy, so what it runs must hold nothing that they could wait for: no lock, and
// nothing of the allocator's. To be used by one thread.
class spare_core {
 public:
  using work = std::move_only_function<void()>;  // must not throw

  spare_core();
  ~spare_core();  // waits for what still runs
  spare_core(spare_core const&) = delete;
  spare_core& operator=(spare_core const&) = delete;

  // False when it did not end within `patience`, since others want all cores. It then goes on by
  // itself; until it ends, false at once, and nothing else is begun.
  bool run(work, std::chrono::milliseconds patience);

 private:
  void serve();

  work given_;
  bool busy_ = false;
  bool stopping_ = false;
  std::binary_semaphore begin_{0};
  std::binary_semaphore done_{0};
  std::thread thread_;
};

}  // namespace chepiao
