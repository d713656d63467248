#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "platform/base/clock.h"
#include "platform/runtime/interruptible_sleep.h"
#include "server/offsite/destination.h"
#include "server/offsite/source.h"

namespace chepiao::app::offsite {

struct plan {
  destination to;
  int days_kept = 0;
};

struct copy_status {
  bool is_on = false;
  instant on_since{};
  std::optional<instant> copied_until{};  // nothing before this server's first base
  std::string error{};                    // of the last attempt
  std::string damage{};                   // what the last check found, and a new base replaces
  std::uint64_t uploaded_bytes = 0;
  bool is_replaced = false;  // the copy may hold newer sales than this server

  milliseconds lag(instant now) const { return now - copied_until.value_or(on_since); }
};

// The off-site copy of a running server. Thread: "offsite". Methods: any thread, but use(), start()
// and stop() one at a time.
class service {
 public:
  // `on_replaced` learns of changes to the status's `is_replaced`, on any thread.
  service(source&, outbound::caller&, clock const&, std::function<void(bool)> on_replaced);
  ~service();

  // Writes, reads and deletes an object, and throws why this server cannot use the destination.
  // The running copy is checked too, in the background.
  void test(destination const&);
  // Makes this server the destination's writer. Throws likewise.
  void claim(destination const&);

  void use(std::optional<plan>);
  void start();
  // Uploads the last changes, for a few seconds at most.
  void stop();

  copy_status status() const;

 private:
  class patient_store;
  struct worker {
    interruptible_sleep sleep;
    std::stop_source abort;
    std::future<void> done;
  };

  void end_worker(seconds patience);
  void work(plan const&, worker&);
  void copy_one_run(plan const&, worker&);
  void fail(std::string const& why);
  void succeed();
  void set_replaced(bool);
  void update(auto const& change);

  source& from_;
  outbound::caller& client_;
  clock const& time_;
  std::function<void(bool)> const on_replaced_;
  std::optional<plan> plan_;
  bool is_started_ = false;
  std::optional<worker> worker_;
  std::atomic<bool> is_check_requested_{false};
  mutable std::mutex mutex_;
  copy_status status_;
};

}  // namespace chepiao::app::offsite
