#pragma once

#include <csignal>
#include <ctime>

#include "platform/base/instant.h"

namespace chepiao::app {

// Blocks the signals that end a program in every thread started from here on; `wait` takes them.
class stop_signals {
 public:
  stop_signals() {
    sigemptyset(&set_);
    sigaddset(&set_, SIGINT);
    sigaddset(&set_, SIGTERM);
    pthread_sigmask(SIG_BLOCK, &set_, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
  }
  int wait() const {
    auto signal = 0;
    sigwait(&set_, &signal);
    return signal;
  }
  // False: none came.
  bool wait_for(milliseconds time) const {
    auto const limit =
        timespec{.tv_sec = time.count() / 1000, .tv_nsec = time.count() % 1000 * 1'000'000};
    return sigtimedwait(&set_, nullptr, &limit) > 0;
  }

 private:
  sigset_t set_{};
};

}  // namespace chepiao::app
