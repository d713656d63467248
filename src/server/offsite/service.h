#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "platform/runtime/interruptible_sleep.h"
#include "server/offsite/destination.h"
#include "server/offsite/divergence.h"
#include "server/offsite/source.h"
#include "server/offsite/writer_claim.h"

namespace chepiao::app::offsite {

struct plan {
  destination to;
  int days_kept = 0;
};

struct copy_status {
  bool is_on = false;
  instant on_since{};
  bool is_on_data_disk = false;
  std::optional<instant> copied_until{};  // nothing before this server's first base
  std::string error{};                    // of the last attempt
  std::string damage{};                   // what the last check found, and a new base replaces
  std::uint64_t uploaded_bytes = 0;
  std::optional<standby_reason> standby{};  // the server is read-only
  divergence unshared{};                    // while it is
  std::vector<unshared_sale> missing{};     // left behind by take-overs
  std::string kept_versions{};              // why deleted objects stay in the bucket

  milliseconds lag(instant now) const { return now - copied_until.value_or(on_since); }
};

// The off-site copy of a running server. Thread: "offsite". Methods: any thread, but use(),
// take_over(), start() and stop() one at a time.
class service {
 public:
  // `on_replaced` learns whether the server is on standby, on any thread.
  service(source&, outbound::caller&, clock const&, std::function<void(bool)> on_replaced);
  ~service();

  // Writes, reads and deletes an object, and throws why this server cannot use the destination.
  // The running copy is checked too, in the background.
  void test(destination const&);
  // Makes this server the writer of a destination that has nothing newer. Throws likewise. It does
  // not end a standby.
  void claim(destination const&);

  void use(std::optional<plan>);
  // Goes on standby if the folder may not sell. Before anything sells or sends.
  void check_folder() { use(plan_); }
  // Ends a standby, on the owner's word that no other server sells. A folder that may lack later
  // sales gets a restore record. Throws std::system_error.
  void take_over();
  void dismiss_missing_sales();  // throws std::system_error
  // Waits a few seconds at most for the storage to say whether this folder is behind.
  void start();
  // Uploads the last changes and the word that it has stopped, for a few seconds at most.
  void stop();

  copy_status status() const;
  bool has_missing_sales() const;

 private:
  class patient_store;
  struct worker {
    interruptible_sleep sleep;
    std::stop_source abort;
    std::future<void> done;
    std::atomic<bool> is_server_stopping = false;
    std::atomic<bool> is_leaving = false;  // the server goes on with another place, or none
    std::string next_place;                // set before that
    interruptible_sleep first_answer;      // over once the storage has answered, or has failed to
  };

  void end_worker(seconds patience);
  void work(plan const&, worker&);
  void copy_one_run(plan const&, worker&);
  void stand_by(plan const&, worker&);
  std::optional<standby_reason> standby_without_copy() const;
  void record_as_restored() const;
  void report_abandoned(repository const&, writer_claim const&);
  void fail(std::string const& why);
  void succeed();
  void set_standby(std::optional<standby_reason>);
  void update(auto const& change);

  source& from_;
  outbound::caller& client_;
  clock const& time_;
  std::function<void(bool)> const on_replaced_;
  std::optional<plan> plan_;
  bool is_started_ = false;
  std::unique_ptr<worker> worker_;
  std::atomic<bool> is_check_requested_{false};
  mutable std::mutex mutex_;
  copy_status status_;
};

}  // namespace chepiao::app::offsite
