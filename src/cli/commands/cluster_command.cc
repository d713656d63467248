#include "cli/commands/cluster_command.h"

#include <cstdio>
#include <memory>
#include <stdexcept>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "platform/cluster/cluster_status.h"
#include "platform/cluster/table_locks.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

struct cluster_arguments {
  std::string database;
  std::string node;
  bool is_json = false;
};

void print_cluster(cluster::cluster_status const& status) {
  fmt::print("leader    {}\nepoch     {}\njournal   {} rows\n",
             status.lease.seems_held() ? status.lease.node : "none", status.lease.epoch,
             status.journal_end);
  fmt::print("standbys  {}\n\n",
             status.replication.is_required()
                 ? fmt::format("{} synchronous", status.replication.synchronous_standbys)
                 : "none required: data is lost if the database server is lost");
  constexpr auto kRow = "{:<24} {:<9} {:<22} {:<8} {:>8} {:>8} {:>7}\n";
  fmt::print(kRow, "NODE", "ROLE", "ADDRESS", "RELEASE", "LAG", "CATALOG", "SEEN");
  for (auto const& node : status.nodes) {
    fmt::print(kRow, node.name, name_of(status.role_of(node)), node.address, node.release,
               status.lag_of(node), node.catalog_version,
               fmt::format("{} s", node.age.count() / 1000));
  }
  for (auto const& node : status.nodes) {
    for (auto const& problem : node.problems) {
      fmt::print("\n{}: {}\n", node.name, describe(problem, node.name));
    }
  }
}

int show_cluster_status(cluster_arguments const& arguments) {
  auto const where = postgres::database{.url = arguments.database};
  auto db = postgres::connect(where, {.is_read_only = true});
  if (!cluster::has_cluster_tables(db)) {
    throw std::runtime_error{
        "no node has served from this database yet (还没有节点使用过这个数据库)"};
  }
  for (auto const& each : cluster::describe_table_locks(db, where)) {
    fmt::print(stderr, "{}\n", each);
  }
  auto const status = cluster::read_status(db, where);
  if (arguments.is_json) {
    fmt::print("{}\n", to_json(status));
  } else {
    print_cluster(status);
  }
  return kDone;
}

int accept_cluster_settings(std::string const& database, std::string const& node) {
  auto db = postgres::connect({.url = database});
  auto const before = cluster::read_cluster_settings(db).value_or("");
  if (!cluster::accept_settings_of(db, node)) {
    throw std::runtime_error{
        "unknown_node: no node of this name has reported its settings; start it, and see `chepiao "
        "cluster status` (没有该名称的节点上报过设置，请先启动它)"};
  }
  auto const changed =
      cluster::differing_settings(before, cluster::read_cluster_settings(db).value_or(""));
  if (changed.empty()) {
    fmt::print("The cluster already has the settings of {}.\n", node);
  } else {
    fmt::print(
        "Changed: {}\nRestart the other nodes with the same settings, the leader last. It sells "
        "with its own until then.\n",
        fmt::join(changed, ", "));
  }
  return kDone;
}

CLI::Option* add_cluster_database(CLI::App& command, std::string& url) {
  return command
      .add_option("--database", url, "PostgreSQL URL of the cluster: docs/operations/cluster.md")
      ->envname("CHEPIAO_DATABASE");
}

}  // namespace

void add_cluster_settings(CLI::App& serve, cluster_settings& a) {
  add_cluster_database(serve, a.database);
  serve.add_option("--key-file", a.key_file,
                   "master key file of the cluster; must be the same on every node");
  serve.add_flag("--allow-no-standby", a.allows_no_standby,
                 "allow this node to lead without a synchronous standby");
  serve.add_option("--node", a.node, "name of this node; default: host name and port");
  serve.add_option(
      "--peer-listen", a.peer_listen,
      "HOST:PORT to listen on for other nodes; default: a free port on the host of --listen");
  serve.add_option("--peer-address", a.peer_address,
                   "HOST:PORT that other nodes connect to, if it differs");
  serve
      .add_option("--lease-seconds", a.lease_seconds,
                  "how long an unresponsive leader keeps its lease")
      ->check(CLI::Range(1, 600))
      ->capture_default_str();
  serve
      .add_option("--clock-skew-seconds", a.clock_skew_seconds,
                  "how far this node's clock may differ from the database's; 0: not checked")
      ->check(CLI::Range(0, 3600))
      ->capture_default_str();
}

void add_cluster(CLI::App& app, std::function<int()>& run) {
  auto const arguments = std::make_shared<cluster_arguments>();
  auto& group =
      *app.add_subcommand("cluster", "manage a cluster of nodes that share a PostgreSQL database");
  group.require_subcommand(1);
  auto& status = *group.add_subcommand("status", "show the leader, nodes and standbys");
  add_cluster_database(status, arguments->database)->required();
  status.add_flag("--json", arguments->is_json, "print the result as JSON");
  status.callback(
      [arguments, &run] { run = [arguments] { return show_cluster_status(*arguments); }; });
  auto& accept = *group.add_subcommand(
      "accept-settings", "make a node's selling and payment settings those of the cluster");
  accept.add_option("node", arguments->node, "a running node that has the new settings")
      ->required();
  add_cluster_database(accept, arguments->database)->required();
  accept.callback([arguments, &run] {
    run = [arguments] { return accept_cluster_settings(arguments->database, arguments->node); };
  });
}

}  // namespace chepiao::app
