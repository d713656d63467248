#pragma once

#include <functional>
#include <optional>
#include <stop_token>
#include <utility>
#include <vector>

#include "platform/http_client/dialer.h"
#include "platform/http_client/resolver.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/job_board.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// An HTTP and SMTP client with its own rules about where it may connect. Threads: the dialer's.
class client_module final : public server_module {
 public:
  explicit client_module(outbound::dialer_options options)
      : dialer{std::move(options), resolver_} {}
  void stop() override { dialer.stop(); }

 private:
  outbound::system_resolver resolver_;

 public:
  outbound::dialer dialer;
};

// The daily jobs. Thread: "jobs".
class jobs_module final : public server_module {
 public:
  // `list_jobs` is called by start(), when the modules that the jobs use have started.
  jobs_module(module_environment const& env, std::function<std::vector<job>()> list_jobs)
      : env_{env}, list_jobs_{std::move(list_jobs)} {}
  void start() override;
  void stop() override {
    stopping_.request_stop();
    runner_.stop();
  }

  std::stop_token stopping() const { return stopping_.get_token(); }  // for jobs that take long
  job_board& board() { return *board_; }                              // after start()
  void wake() { runner_.ring(); }

 private:
  module_environment const& env_;
  std::function<std::vector<job>()> list_jobs_;
  std::optional<job_board> board_;
  std::stop_source stopping_;
  bell_thread runner_{"jobs", {.sleep_max = seconds{10}}};
};

}  // namespace chepiao::app
