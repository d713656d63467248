#pragma once

#include "platform/runtime/bell_thread.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// Disk space that is allocated ahead for the accounts and the audit log, so that staff can sign in
// and read audited pages when the disk is full, and for the journal's last batches. Thread:
// "reserve".
class space_reserve_module final : public server_module {
 public:
  explicit space_reserve_module(module_environment const& env) : env_{env} {}
  void start() override;
  void stop() override { runner_.stop(); }

 private:
  module_environment const& env_;
  bell_thread runner_{"reserve", {.sleep_max = std::chrono::minutes{1}}};
};

}  // namespace chepiao::app
