#include "server/cluster/database_check.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/cluster/membership.h"
#include "platform/cluster/table_locks.h"
#include "platform/db/postgres_pooler.h"
#include "platform/journal/open_journal.h"
#include "server/cluster/cluster_node.h"
#include "server/cluster/seen_rows.h"
#include "server/storage/archive_check.h"
#include "server/storage/installation.h"
#include "server/storage/node_folder.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

void check_other_nodes(sql::connection& db,
                       cluster::lease_options const& options,
                       std::vector<cluster::node_report> nodes,
                       database_findings& out) {
  std::erase_if(nodes, [&](auto const& each) {
    return !each.is_live() || each.instance == options.instance;
  });
  // A node of an earlier release reports no instance, and may be the one that this replaces.
  if (std::ranges::any_of(nodes, [&](auto const& each) {
        return each.name == options.node && !each.instance.empty();
      })) {
    out.failures.push_back(cluster::describe({cluster::kNameTaken, options.node}));
  }
  auto const needed =
      cluster::kLeaderConnections + (std::ssize(nodes) * cluster::kFollowerConnections);
  if (auto const limit = cluster::read_connection_limit(db);
      limit >= cluster::kLeaderConnections && limit < needed) {
    out.warnings.push_back(fmt::format("the database allows {} connections, and {} nodes need {}.",
                                       limit, nodes.size() + 1, needed));
  }
}

}  // namespace

database_findings check_cluster_database(serve_arguments const& arguments) {
  auto const& node = arguments.cluster;
  auto const options = lease_options_of(arguments);
  auto out = database_findings{};
  auto& warnings = out.warnings;
  constexpr auto kTimeout = milliseconds{10'000};
  // First, because a connection's settings would stay in the sessions of the pooler's other
  // clients.
  if (postgres::has_transaction_pooler(options.where, kTimeout)) {
    throw storage_error{"transaction_pooler",
                        "--database leads to a pooler in transaction mode, such as PgBouncer. A "
                        "node needs sessions of its own, so give PostgreSQL's own address",
                        "数据库地址指向事务模式的连接池；请直接连接 PostgreSQL"};
  }
  auto db = open_snapshot(options.where, kTimeout);
  // What follows would wait for such a lock.
  out.failures = cluster::describe_table_locks(db, options.where);
  if (!out.failures.empty()) {
    return out;
  }
  if (auto const found = read_installation(db)) {
    require_active(*found);
    require_schemas(db, *found);
    require_key(db, *found, node.key_file);
    if (has_caches_of(arguments.data, found->id)) {
      auto const mounted =
          postgres::mount{arguments.data, postgres_stores(), {.where = options.where}};
      auto const log = journal::open_journal(arguments.data);
      if (arguments.archive.empty()) {
        require_archive(*log);
      }
      if (auto const seq = find_lost_row(arguments.data, *log)) {
        out.failures.push_back(describe(database_behind(*seq)));
      }
    }
  } else {
    first_key_fingerprint(node.key_file);
    warnings.emplace_back("the database is empty: the first node starts a new installation in it.");
  }
  auto const replication = cluster::read_replication(db);
  if (!replication.is_required()) {
    if (!node.allows_no_standby) {
      throw storage_error{
          "no_synchronous_standby",
          "commits do not wait for a standby. Set synchronous_standby_names in "
          "PostgreSQL, or --allow-no-standby",
          "数据库没有同步备库；请设置 synchronous_standby_names 或 --allow-no-standby"};
    }
    warnings.emplace_back(
        "commits do not wait for a standby, so a lost disk loses data unless the storage is "
        "replicated.");
  } else if (!replication.is_satisfied()) {
    // A provider may hide its standbys.
    auto& findings = node.allows_no_standby ? warnings : out.failures;
    findings.push_back(fmt::format("commits wait for {} synchronous standbys, and {} are visible.",
                                   replication.required_standbys,
                                   replication.synchronous_standbys));
  }
  auto const nodes = cluster::has_cluster_tables(db) ? cluster::read_reports(db)
                                                     : std::vector<cluster::node_report>{};
  for (auto const& each : cluster::find_problems(db, options.fitness)) {
    if (each.code == cluster::kSettingsDiffer && cluster::is_alone(options, nodes)) {
      warnings.push_back(fmt::format("this node would change the cluster's {}.", each.detail));
    } else {
      out.failures.push_back(cluster::describe(each, options.node));
    }
  }
  check_other_nodes(db, options, nodes, out);
  return out;
}

}  // namespace chepiao::app
