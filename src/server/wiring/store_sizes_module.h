#pragma once

#include <map>
#include <mutex>
#include <string>

#include "platform/db/store_size.h"
#include "platform/runtime/bell_thread.h"
#include "server/telemetry/metric_list.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The size metrics of stores and tables. They are measured just after start and every 15 minutes,
// so a scrape reads only memory. Thread: "sizes".
class store_sizes_module final : public server_module {
 public:
  explicit store_sizes_module(module_environment const& env) : env_{env} {}
  void start() override;
  void stop() override { runner_.stop(); }

  void add_metrics(telemetry::metric_list&) const;

 private:
  void measure();

  module_environment const& env_;
  mutable std::mutex mutex_;
  std::map<std::string, store_size> sizes_;
  bell_thread runner_{"sizes", {.sleep_max = std::chrono::minutes{15}}};
};

}  // namespace chepiao::app
