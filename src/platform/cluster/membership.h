#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "platform/cluster/cluster_status.h"
#include "platform/cluster/lease.h"

namespace chepiao::cluster {

// Whether this node may change the cluster's settings by starting. Stopping every node is a
// deliberate step. One that crashed stays on the list, so the first to come back after a power cut
// changes nothing.
bool is_alone(lease_options const&, std::vector<node_report> const& listed);

// One node's part in a cluster. Its thread checks and reports the node, watches the lease, and
// claims it when it lapses and the node is ready and fit. It rides out database outages. Any thread
// may call the methods.
class membership {
 public:
  // Creates the cluster's tables. Throws sql::error, and std::runtime_error for a database on which
  // this node could never lead.
  explicit membership(lease_options);
  ~membership();
  membership(membership const&) = delete;
  membership& operator=(membership const&) = delete;

  // Starts the thread.
  void join();
  // Where the reports come from; empty: the last one is repeated as not ready. When this returns,
  // the previous source is no longer called.
  void report_from(std::function<node_report()>);
  // Stops the thread, releases the lease if it is held, and takes the node off the list.
  void leave();

  // Null until the node is elected.
  held_lease* lease() const { return elected_.load(); }
  // Where to forward requests, as of the last answer of the database; nothing if no leader was
  // alive then.
  std::optional<std::string> leader_address() const;
  // Whether it was also seen to renew: the row may be that of a leader which has just died.
  bool sees_live_leader() const;
  bool reaches_database() const { return reaches_database_.load(); }
  // It was checked, and had no problem then.
  bool is_fit() const { return is_fit_.load(); }
  // At most a second old while the database can be reached.
  cluster_status status() const;

 private:
  void run(std::stop_token const&);
  void watch_lease(sql::connection&);
  void exchange_reports(sql::connection&);
  bool may_lead(sql::connection&);
  node_report own_report();
  void note_problems(std::vector<node_problem> const&);

  lease_options const options_;
  std::unique_ptr<held_lease> held_;
  std::atomic<held_lease*> elected_{nullptr};
  std::atomic<bool> reaches_database_{true};
  std::atomic<bool> is_fit_{false};
  std::chrono::nanoseconds connected_at_{};
  std::vector<std::string> problem_codes_;  // as logged last
  std::string obstacle_;                    // to an election, likewise
  std::string listed_name_;                 // of the last report

  std::mutex source_mutex_;  // for the next two
  std::function<node_report()> source_;
  node_report last_report_;

  mutable std::mutex mutex_;  // for the next four
  lease_watch watch_;
  bool had_lapsed_ = false;
  bool has_seen_renewal_ = false;
  cluster_status status_;

  std::jthread thread_;
};

}  // namespace chepiao::cluster
