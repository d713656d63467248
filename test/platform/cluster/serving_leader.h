#pragma once

#include <chrono>

#include "platform/base/lease_deadline.h"

namespace chepiao::test {

// Makes this process a leader that may pause, with a lease that lasts until a test expires it.
class serving_leader {
 public:
  serving_leader() {
    allow_pauses(true);
    renew();
  }
  ~serving_leader() {
    clear_lease_deadline();
    allow_pauses(false);
  }
  serving_leader(serving_leader const&) = delete;
  serving_leader& operator=(serving_leader const&) = delete;

  static void renew() { set_lease_deadline(boot_time() + std::chrono::hours{1}); }
};

}  // namespace chepiao::test
