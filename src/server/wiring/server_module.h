#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/runtime/job.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/settings/server_config.h"

namespace chepiao::journal {
class log;
}
namespace chepiao::outbound {
class caller;
class letter_box;
class outbox;
}  // namespace chepiao::outbound

namespace chepiao::app {

// Replacements for the outside world, for tests. Null or empty means the real thing. All of them
// outlive the server.
struct server_overrides {
  clock* time = nullptr;
  rng* random = nullptr;
  journal::log* journal_log = nullptr;
  outbound::caller* external_calls = nullptr;    // callbacks and push messages
  outbound::caller* sign_on_calls = nullptr;     // to the OpenID provider
  outbound::letter_box* account_mail = nullptr;  // confirmations and password resets
  outbound::outbox* mail = nullptr;              // the outbox that the API shows and erases from
  std::optional<std::vector<job>> daily_jobs = {};
  bool with_agencies = true;
  // False: watch jobs, waiting rooms, daily jobs and the agencies' upkeep get no thread, and the
  // caller runs them.
  bool with_timers = true;
};

// What every module is given.
struct module_environment {
  server_config const& config;
  server_overrides const& overrides;
  live_catalog& catalog;
  io& files;
  clock& time;
  rng& random;

  milliseconds until(std::optional<instant> due) const {
    return due ? *due - time.now() : milliseconds::max();
  }
};

// A part of the server with its own files or threads. Its constructor takes the modules that it
// uses and opens its files; server.cc says in which order the methods are called.
class server_module {
 public:
  server_module() = default;
  server_module(server_module const&) = delete;
  server_module& operator=(server_module const&) = delete;
  virtual ~server_module() = default;

  virtual void start() {}
  // May be called twice, and without start() or after it threw.
  virtual void stop() {}
  // Copies its stores of backup_phase::by_module into an existing folder.
  virtual void backup(std::filesystem::path const& /*folder*/) {}
};

}  // namespace chepiao::app
