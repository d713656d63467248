#pragma once

#include "platform/base/guarded_clock.h"
#include "platform/journal/journal.h"
#include "platform/runtime/bell_thread.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The check of the system clock against the data folder, before any module reads the time. It logs
// what the operator has to do, and keeps the clock's evidence in DIR/clock for the next start. A
// cluster's nodes are checked against the database instead. Thread: "clock".
class clock_check final : public server_module {
 public:
  clock_check(module_environment const&, guarded_clock&, journal::position const& journal_end);
  void start() override;
  void stop() override;

 private:
  void store(clock_evidence const&);

  module_environment const& env_;
  guarded_clock& time_;
  bool const is_active_;
  instant stored_at_{};
  bell_thread runner_{"clock", {.sleep_max = seconds{1}}};
};

}  // namespace chepiao::app
