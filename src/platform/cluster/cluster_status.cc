#include "platform/cluster/cluster_status.h"

#include <utility>

#include <boost/json.hpp>

namespace chepiao::cluster {

node_role cluster_status::role_of(node_report const& node) const {
  if (!node.is_live()) {
    return node_role::lost;
  }
  if (lease.seems_held() && lease.node == node.name) {
    return lease.address.empty() ? node_role::starting : node_role::leader;
  }
  if (!node.problems.empty()) {
    return node_role::unfit;
  }
  return node.is_ready ? node_role::follower : node_role::starting;
}

std::uint64_t cluster_status::lag_of(node_report const& node) const {
  return role_of(node) == node_role::leader || node.applied_seq > journal_end
             ? 0
             : journal_end - node.applied_seq;
}

cluster_status read_status(sql::connection& db, postgres::database const& where) {
  return {.lease = read_lease(db),
          .replication = read_replication(db),
          .journal_end = read_journal_end(db, where),
          .nodes = read_reports(db)};
}

std::string_view name_of(node_role role) {
  switch (role) {
    case node_role::leader:
      return "leader";
    case node_role::follower:
      return "follower";
    case node_role::starting:
      return "starting";
    case node_role::unfit:
      return "unfit";
    case node_role::lost:
      break;
  }
  return "lost";
}

std::string to_json(cluster_status const& status) {
  auto nodes = boost::json::array{};
  for (auto const& node : status.nodes) {
    auto problems = boost::json::array{};
    for (auto const& each : node.problems) {
      problems.push_back({{"code", each.code}, {"detail", each.detail}});
    }
    nodes.push_back({{"name", node.name},
                     {"role", name_of(status.role_of(node))},
                     {"address", node.address},
                     {"release", node.release},
                     {"applied_seq", node.applied_seq},
                     {"lag_rows", status.lag_of(node)},
                     {"catalog_version", node.catalog_version},
                     {"key_fingerprints", node.key_fingerprints},
                     {"seen_ms_ago", node.age.count()},
                     {"problems", std::move(problems)}});
  }
  auto out = boost::json::object{{"mode", "cluster"},
                                 {"epoch", status.lease.epoch},
                                 {"journal_seq", status.journal_end},
                                 {"synchronous_replication", status.replication.is_required()},
                                 {"synchronous_standbys", status.replication.synchronous_standbys},
                                 {"nodes", std::move(nodes)}};
  if (status.lease.seems_held()) {
    out["leader"] = status.lease.node;
  }
  return boost::json::serialize(out);
}

}  // namespace chepiao::cluster
