#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>

#include "platform/runtime/worker_pool.h"

namespace chepiao {

// Strangers send sign-ups, known people sign-ins: the former get half of the places at most.
enum class hashing_kind : std::uint8_t { sign_in, sign_up };

// Where passwords are hashed: threads of their own behind a bounded queue, so that a flood of
// sign-ins takes neither more memory nor more cores than were set aside for it. Any thread.
class hashing_pool {
 public:
  using job = std::move_only_function<void()>;

  hashing_pool(std::size_t threads, std::size_t queue_max);
  ~hashing_pool() { stop(); }

  // False when there is no place for its kind or the pool stops. Jobs must not throw.
  bool post(hashing_kind, job);
  std::size_t waiting() const { return pool_.waiting(); }
  void stop() { pool_.drain(); }  // finishes what is queued

 private:
  std::size_t const sign_ups_max_;
  std::atomic<std::size_t> sign_ups_ = 0;  // in the queue
  api::worker_pool pool_;
};

}  // namespace chepiao
