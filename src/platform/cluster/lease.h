#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "platform/cluster/cluster_tables.h"

// The lease that makes one node the leader. It only says when to take over and when to fall silent;
// what keeps a former leader from writing is the fence. The lease compares no clocks.

namespace chepiao::cluster {

struct lease_options {
  postgres::database where;
  std::string node;
  milliseconds length{2000};
  bool needs_standby = true;
  std::string instance;  // see node_report
  fitness_rules fitness;
};

// A candidate's view of the lease: it has lapsed once the row was unchanged for its whole length.
// The count starts again after an outage, so that a leader which shared it can renew first.
class lease_watch {
 public:
  // `now` is taken after the row was read, so that it is later than the holder's own count began.
  void observe(lease_row const&, std::chrono::nanoseconds now);
  bool has_lapsed(std::chrono::nanoseconds now) const;
  // The same, for at least `grace`.
  bool has_lapsed_for(milliseconds grace, std::chrono::nanoseconds now) const;
  lease_row const& row() const { return row_; }

 private:
  lease_row row_;
  std::optional<std::chrono::nanoseconds> unchanged_since_;
  std::chrono::nanoseconds observed_at_{};
  bool has_restarted_ = false;  // only once, or a slow database would prevent every takeover
};

struct won_lease {
  std::uint64_t epoch = 0;
  std::chrono::nanoseconds asked_at{};  // boot_time() before the claim was sent
};

// Takes the lease if its row is still `seen` and the cluster has no other settings. The same
// transaction raises every fence, and the format to this release's.
// Throws sql::error; the lease may then be ours or not, and lapses unused.
std::optional<won_lease> claim_lease(sql::connection&, lease_options const&, lease_row const& seen);

// Renews a lease until it is released. While that fails, or the database does not wait for a
// standby, the leader is paused (lease_deadline.h). The process exits with code 70 once another
// node has taken over, or the database has lost a renewal.
class held_lease {
 public:
  held_lease(lease_options, won_lease);
  ~held_lease();  // stops renewing; the lease lapses
  held_lease(held_lease const&) = delete;
  held_lease& operator=(held_lease const&) = delete;

  std::uint64_t epoch() const { return epoch_; }

  // Tells the other nodes where to forward requests; empty: nowhere. Any thread.
  void announce(std::string address);
  // Lets a successor start at once. The caller must have stopped answering and writing.
  void release();

 private:
  void extend_from(std::chrono::nanoseconds) const;
  void renew(sql::connection&, std::string const& address);
  void renew_until(std::stop_token const&);
  void watch_until(std::stop_token const&) const;
  void stop_renewing();

  lease_options const options_;
  std::uint64_t const epoch_;
  std::int64_t renewals_ = 0;  // as last acknowledged; for the renewer only
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::string address_;
  std::jthread renewer_;
  std::jthread watchdog_;
};

}  // namespace chepiao::cluster
