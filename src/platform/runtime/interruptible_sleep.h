#pragma once

#include <condition_variable>
#include <cstdint>
#include <mutex>

#include "platform/base/instant.h"

namespace chepiao {

// Interface for waiting, so that a test can advance its clock instead.
class sleeper {
 public:
  virtual ~sleeper() = default;
  // False if the program is stopping.
  virtual bool wait(milliseconds) = 0;
};

// A sleeper whose wait another thread can end early.
class wakeable_sleeper : public sleeper {
 public:
  virtual void wake() = 0;           // ends the current wait, or else the next one
  virtual bool is_over() const = 0;  // the program is stopping
};

// Sleep on the steady clock that wake() and stop() interrupt. Any thread.
class interruptible_sleep final : public wakeable_sleeper {
 public:
  enum class after_stop : std::uint8_t {
    return_at_once,
    keep_waiting,  // for a caller that polls while it finishes its work: stop() ends one wait only
  };
  interruptible_sleep() = default;
  explicit interruptible_sleep(after_stop mode) : mode_{mode} {}

  bool wait(milliseconds) override;
  void wake() override;
  bool is_over() const override;
  void stop();

 private:
  after_stop mode_ = after_stop::return_at_once;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool is_woken_ = false;
  bool is_stopped_ = false;
};

}  // namespace chepiao
