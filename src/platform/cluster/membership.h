#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "platform/cluster/cluster_status.h"
#include "platform/cluster/lease.h"

namespace chepiao::cluster {

// One node's part in a cluster. Its thread reports the node, watches the lease, and claims it when
// it lapses and the node is ready. It rides out database outages. Any thread may call the methods.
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
  // Where to forward requests; nothing while no leader is known to be alive.
  std::optional<std::string> leader_address() const;
  // Whether it was also seen to renew: the row may be that of a leader which has just died.
  bool sees_live_leader() const;
  bool reaches_database() const { return reaches_database_.load(); }
  // At most a second old while the database can be reached.
  cluster_status status() const;

 private:
  void run(std::stop_token const&);
  void watch_lease(sql::connection&);
  void exchange_reports(sql::connection&);
  bool may_lead(sql::connection&);
  node_report own_report();

  lease_options const options_;
  std::unique_ptr<held_lease> held_;
  std::atomic<held_lease*> elected_{nullptr};
  std::atomic<bool> reaches_database_{true};
  bool has_warned_of_standby_ = false;

  std::mutex source_mutex_;  // for the next two
  std::function<node_report()> source_;
  node_report last_report_;

  mutable std::mutex mutex_;  // for the next three
  lease_watch watch_;
  bool has_seen_renewal_ = false;
  cluster_status status_;

  std::jthread thread_;
};

}  // namespace chepiao::cluster
