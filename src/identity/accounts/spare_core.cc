#include "identity/accounts/spare_core.h"

#include <utility>

#include <pthread.h>
#include <sched.h>

namespace chepiao {

spare_core::spare_core() : thread_{[this] { serve(); }} {
  ::pthread_setname_np(thread_.native_handle(), "spare-core");
}

spare_core::~spare_core() {
  if (busy_) {
    done_.acquire();
  }
  stopping_ = true;
  begin_.release();
  thread_.join();
}

bool spare_core::run(work next, std::chrono::milliseconds patience) {
  if (busy_ && !done_.try_acquire()) {
    return false;
  }
  given_ = std::move(next);
  busy_ = true;
  begin_.release();
  if (!done_.try_acquire_for(patience)) {
    return false;
  }
  busy_ = false;
  given_ = nullptr;  // here and not there, where freeing memory could hold others up
  return true;
}

void spare_core::serve() {
  auto const none = ::sched_param{};
  // 0: this thread. Linux lets everybody do that; without it, others only wait longer.
  ::sched_setscheduler(0, SCHED_IDLE, &none);
  while (true) {
    begin_.acquire();
    if (stopping_) {
      return;
    }
    given_();
    done_.release();
  }
}

}  // namespace chepiao
