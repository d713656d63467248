#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "platform/cluster/lease.h"
#include "platform/http_server/server.h"
#include "server/settings/commands.h"
#include "server/settings/server_config.h"

namespace chepiao::app {

class monitoring;
class server;
class stop_signals;

// What `serve --database` does around an ordinary server: it follows until it is elected, and
// hands over when it stops. A leader never becomes a follower again; it exits and is restarted.
// The methods are called in this order, on one thread. The arguments must outlive it.
class cluster_node {
 public:
  // Checks all that a leader needs, the database, the key and the locked data folder. It waits for
  // a database that is away; null: a signal came meanwhile. Throws what those checks throw.
  static std::unique_ptr<cluster_node> open(serve_arguments const&,
                                            std::filesystem::path const& folder,
                                            monitoring&,
                                            stop_signals const&);
  // Without hand_over() the lease lapses.
  ~cluster_node();
  cluster_node(cluster_node const&) = delete;
  cluster_node& operator=(cluster_node const&) = delete;

  // Serves as a follower. True: the node won the lease, and its folder is mounted for writing;
  // searches are still answered. False: a signal stopped it. Sets the port if it was 0.
  bool follow_until_elected(http::server_options&, http::handler const& pages, stop_signals const&);

  // Gives the server that leads next the follower's state.
  void prepare_to_lead(server_config&);
  // Frees the follower's ports for the server that leads now.
  void close_follower(server&);
  // Lets the other nodes forward to these routes for as long as the result lives. Drop it before
  // the server stops.
  [[nodiscard]] std::shared_ptr<void> accept_peers(server&,
                                                   std::vector<http::route>,
                                                   http::server_options const&);
  // After the server has stopped: releases the lease.
  void hand_over();

 private:
  struct impl;
  explicit cluster_node(std::unique_ptr<impl>);

  std::unique_ptr<impl> impl_;
};

// Throws storage_error without a key file, and what shared_settings_of() throws.
cluster::lease_options lease_options_of(serve_arguments const&);

// The name of this node; empty in embedded mode.
std::string node_name_of(serve_arguments const&);

}  // namespace chepiao::app
