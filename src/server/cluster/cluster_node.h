#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "platform/http_server/server.h"
#include "server/settings/commands.h"

namespace chepiao::app {

class monitoring;
class server;
class stop_signals;

// What `serve --database` does around an ordinary server: it follows until it is elected, and
// hands over when it stops. A leader never becomes a follower again; it exits and is restarted.
// The methods are called in this order, on one thread. The arguments must outlive it.
class cluster_node {
 public:
  // Checks the database, the key and the locked data folder. Throws storage_error, sql::error and
  // std::invalid_argument.
  cluster_node(serve_arguments const&, std::filesystem::path folder, monitoring&);
  // Without hand_over() the lease lapses.
  ~cluster_node();
  cluster_node(cluster_node const&) = delete;
  cluster_node& operator=(cluster_node const&) = delete;

  // Serves as a follower. True: the node won the lease, and its folder is mounted for writing;
  // searches are still answered. False: a signal stopped it. Sets the port if it was 0.
  bool follow_until_elected(http::server_options&, http::handler const& pages, stop_signals const&);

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
  std::unique_ptr<impl> impl_;
};

// The name of this node; empty in embedded mode.
std::string node_name_of(serve_arguments const&);

}  // namespace chepiao::app
