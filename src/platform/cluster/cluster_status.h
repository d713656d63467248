#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/cluster/cluster_tables.h"
#include "platform/cluster/replication.h"

namespace chepiao::cluster {

enum class node_role : std::uint8_t { leader, follower, starting, unfit, lost };

// The state of a cluster as its database has it.
struct cluster_status {
  lease_row lease;
  replication_state replication;
  std::uint64_t journal_end = 0;
  std::vector<node_report> nodes;

  node_role role_of(node_report const&) const;
  std::uint64_t lag_of(node_report const&) const;
};

// Throws sql::error.
cluster_status read_status(sql::connection&, postgres::database const&);

std::string_view name_of(node_role);
// The ClusterStatus of the API.
std::string to_json(cluster_status const&);

}  // namespace chepiao::cluster
