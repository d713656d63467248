#pragma once

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <stop_token>
#include <thread>

#include "platform/db/mount.h"

namespace chepiao::journal {

// The publisher of a PostgreSQL journal's newest acknowledged position, for followers. Each row
// vouches for those before it, but nothing in the journal vouches for the last one.
//
// It writes on its own thread, unfenced and without waiting for the standby: a position that was
// acknowledged stays true under every leader, and a lost update only delays followers.
class durable_mark {
 public:
  explicit durable_mark(postgres::mounted_store);
  ~durable_mark() = default;  // tries once more to publish what is pending
  durable_mark(durable_mark const&) = delete;
  durable_mark& operator=(durable_mark const&) = delete;

  void advance_to(std::uint64_t seq);

 private:
  void run(std::stop_token const&);

  postgres::mounted_store const store_;
  std::mutex mutex_;
  std::condition_variable_any advanced_;
  std::uint64_t wanted_ = 0;
  std::jthread thread_;
};

}  // namespace chepiao::journal
