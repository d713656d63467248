#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// How `serve` joins a cluster.
struct cluster_settings {
  std::string database;  // a libpq connection string; empty: embedded mode
  std::filesystem::path key_file;
  bool allows_no_standby = false;
  std::string node;          // empty: the host's name and the port
  std::string peer_listen;   // empty: any free port on the host of --listen
  std::string peer_address;  // empty: where it listens
  int lease_seconds = 2;
  int clock_skew_seconds = 5;  // 0: not checked
};

}  // namespace chepiao::app
