#include "server/cluster/cluster_node.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include "agency/tasks/standby_snapshots.h"
#include "platform/cluster/membership.h"
#include "platform/db/mount.h"
#include "platform/ip/trusted_proxies.h"
#include "platform/journal/open_journal.h"
#include "server/cluster/follower.h"
#include "server/cluster/peer_listener.h"
#include "server/listeners/grpc_listener.h"
#include "server/listeners/host_name.h"
#include "server/listeners/known_clients.h"
#include "server/listeners/monitoring.h"
#include "server/listeners/stop_signals.h"
#include "server/settings/listen_address.h"
#include "server/storage/node_folder.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

constexpr auto kElectionPoll = milliseconds{10};
// For the gRPC calls that a follower still has. Its port is needed, and sales wait meanwhile.
constexpr auto kFollowerGrace = milliseconds{200};
// A starting node keeps its port closed for a lease and this long while it sees no leader, so that
// the first requests to a new cluster are not refused.
constexpr auto kLeaderWait = seconds{5};

// Other machines cannot connect to "any address".
listen_address reachable(listen_address address) {
  if (address.host == "0.0.0.0" || address.host == "::") {
    address.host = host_name();
  }
  return address;
}

cluster::lease_options lease_options_of(serve_arguments const& arguments) {
  auto const& given = arguments.cluster;
  if (given.key_file.empty()) {
    throw storage_error{"key_file_needed",
                        "--database needs --key-file; `chepiao keys create FILE` makes one",
                        "使用 --database 时必须提供 --key-file，可用 chepiao keys create 生成"};
  }
  for (auto const& address : {given.peer_listen, given.peer_address}) {
    if (!address.empty()) {
      parse_listen_address(address);  // now, not after an election
    }
  }
  return {.where = {.url = given.database},
          .node = node_name_of(arguments),
          .length = seconds{given.lease_seconds},
          .needs_standby = !given.allows_no_standby};
}

}  // namespace

std::string node_name_of(serve_arguments const& arguments) {
  if (arguments.cluster.database.empty() || !arguments.cluster.node.empty()) {
    return arguments.cluster.node;
  }
  auto const port = parse_listen_address(arguments.listen).port;
  return port != 0 ? fmt::format("{}:{}", host_name(), port)
                   : fmt::format("{}-{}", host_name(), getpid());
}

struct cluster_node::impl {
  impl(serve_arguments const& given, std::filesystem::path data_folder, monitoring& watching)
      : arguments{given},
        folder{std::move(data_folder)},
        monitor{watching},
        options{lease_options_of(given)},
        member{options} {}
  ~impl() { close_follower(); }
  impl(impl const&) = delete;
  impl& operator=(impl const&) = delete;

  // The key file is read each time, because a rotation waits until all nodes report the new key.
  cluster::node_report report(std::uint64_t applied, catalog_version version, bool is_ready) const {
    auto fingerprints = std::string{};
    try {
      fingerprints = fmt::format("{}", fmt::join(key_fingerprints(folder), " "));
    } catch (std::exception const&) {  // it is being replaced, or lost
      is_ready = false;
    }
    return {.name = options.node,
            .release = CHEPIAO_VERSION,
            .address = text_of({public_host, public_port.load()}),
            .key_fingerprints = fingerprints,
            .applied_seq = applied,
            .catalog_version = static_cast<std::uint64_t>(version),
            .is_ready = is_ready};
  }

  void add_metrics(telemetry::metric_list& list) const {
    auto const status = member.status();
    auto const flag = [](bool is) { return std::uint64_t{is ? 1U : 0U}; };
    auto lag = std::uint64_t{0};
    for (auto const& node : status.nodes) {
      lag = node.name == options.node ? status.lag_of(node) : lag;
    }
    list.gauge("chepiao_cluster_leader", "1 on the node that holds the lease.",
               flag(member.lease() != nullptr));
    list.gauge("chepiao_cluster_epoch", "Rises with every takeover.", status.lease.epoch);
    list.gauge("chepiao_cluster_synchronous_standbys", "Synchronous standbys of the database.",
               static_cast<std::uint64_t>(status.replication.synchronous_standbys));
    list.gauge("chepiao_cluster_database_up", "1 while this node reaches the database's primary.",
               flag(member.reaches_database()));
    list.gauge("chepiao_cluster_lag_rows", "Journal rows that this node has yet to apply.", lag);
  }

  void open_follower_ports(http::server_options& listening, http::handler const& pages) {
    auto const routes = with_known_clients(following->routes(), trusted_proxies{arguments.proxies});
    listener = std::make_unique<http::server>(listening, monitor.public_routes(routes), pages);
    following->report_listener([this] { return listener->figures(); });
    listener->start();
    listening.port = listener->port();
    public_port = listening.port;
    grpc = open_grpc(arguments, monitor.public_routes(routes));
    metrics_listener = monitor.open_private_listener(routes);
    auto const url = url_of({listening.host, listening.port}, listening.tls.has_value());
    fmt::print("chepiao {} follows as node {}\n\n  open   {}\n{}\nCtrl-C stops it.\n",
               CHEPIAO_VERSION, options.node, url, grpc_welcome_line(arguments, grpc.get()));
    std::fflush(stdout);
  }

  void stop_following() {
    member.report_from({});
    if (following) {
      following->stop_following();
    }
    agency_snapshots.reset();
  }

  void close_follower_ports() {
    if (grpc) {
      grpc->stop(kFollowerGrace);
    }
    for (auto* const each : {listener.get(), metrics_listener.get()}) {
      if (each != nullptr) {
        each->stop();
      }
    }
  }

  // Forwarded requests are finished first, because stopping the follower would cut them off.
  void drain() {
    member.report_from({});  // a node that is not ready is not elected
    if (grpc) {
      grpc->stop();
    }
    close_follower_ports();
    close_follower();
  }

  void close_follower() {
    stop_following();
    close_follower_ports();
    grpc.reset();
    metrics_listener.reset();
    listener.reset();
    following.reset();
  }

  serve_arguments const& arguments;
  std::filesystem::path const folder;
  monitoring& monitor;
  cluster::lease_options const options;
  std::string const public_host = reachable(parse_listen_address(arguments.listen)).host;
  std::atomic<std::uint16_t> public_port{0};  // until it listens
  cluster::membership member;
  std::optional<postgres::mount> mounted;
  std::unique_ptr<follower> following;
  system_io files;
  std::optional<bureau::standby_snapshots> agency_snapshots;
  std::unique_ptr<api::rpc::server> grpc;
  std::unique_ptr<http::server> listener;
  std::unique_ptr<http::server> metrics_listener;
};

cluster_node::cluster_node(serve_arguments const& arguments,
                           std::filesystem::path folder,
                           monitoring& monitor)
    : impl_{std::make_unique<impl>(arguments, std::move(folder), monitor)} {
  prepare_node_folder(impl_->folder, impl_->options.where, arguments.cluster.key_file);
  monitor.add_metrics([this](telemetry::metric_list& list) { impl_->add_metrics(list); });
}

cluster_node::~cluster_node() = default;

bool cluster_node::follow_until_elected(http::server_options& listening,
                                        http::handler const& pages,
                                        stop_signals const& signals) {
  auto& own = *impl_;
  own.mounted.emplace(own.folder, postgres_stores(),
                      postgres::mount_options{.where = own.options.where});
  own.following = std::make_unique<follower>(config_of(own.folder, own.arguments),
                                             [&own] { return own.member.leader_address(); });
  own.member.report_from([&own] {
    return own.report(own.following->applied_seq(), own.following->catalog()->version,
                      own.following->is_ready());
  });
  auto const agency = own.folder / "agency";
  own.agency_snapshots
      .emplace(own.files, agency, [agency] { return journal::open_journal(agency); })
      .start();
  own.member.join();

  auto const opens_at = std::chrono::steady_clock::now() + own.options.length + kLeaderWait;
  while (own.member.lease() == nullptr) {
    if (!own.listener &&
        (own.member.sees_live_leader() || std::chrono::steady_clock::now() >= opens_at)) {
      own.open_follower_ports(listening, pages);
    }
    if (signals.wait_for(kElectionPoll)) {
      own.drain();
      own.member.leave();
      return false;
    }
  }
  own.stop_following();
  own.mounted.reset();
  own.mounted.emplace(own.folder, postgres_stores(),
                      postgres::mount_options{.where = own.options.where,
                                              .epoch = own.member.lease()->epoch(),
                                              .doubt = postgres::on_doubt::end_process});
  return true;
}

void cluster_node::close_follower(server& backend) {
  backend.handlers.resources().cluster_status = [this] { return to_json(impl_->member.status()); };
  impl_->close_follower_ports();
}

std::shared_ptr<void> cluster_node::accept_peers(server& backend,
                                                 std::vector<http::route> routes,
                                                 http::server_options const& listening) {
  auto& own = *impl_;
  own.public_port = listening.port;
  auto const& given = own.arguments.cluster;
  auto address = given.peer_listen.empty() ? listen_address{listening.host, 0}
                                           : parse_listen_address(given.peer_listen);
  auto const peers = std::shared_ptr{open_peer_listener(
      address, listening, own.folder, own.monitor.public_routes(std::move(routes)))};
  address.port = peers->port();
  own.member.lease()->announce(given.peer_address.empty() ? text_of(reachable(address))
                                                          : given.peer_address);
  spdlog::info("node {} leads in epoch {}", own.options.node, own.member.lease()->epoch());
  own.close_follower();  // last, because freeing a large engine takes a while
  own.member.report_from([&own, &backend] {
    return own.report(backend.sales.writer.figures().durable_seq,
                      backend.catalog.current()->version, true);
  });
  return {nullptr, [&own, peers](void* /*nothing*/) {
            peers->stop();
            own.member.lease()->announce({});
            own.member.report_from({});
          }};
}

void cluster_node::hand_over() {
  impl_->member.leave();
}

}  // namespace chepiao::app
