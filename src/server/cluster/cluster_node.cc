#include "server/cluster/cluster_node.h"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <fstream>
#include <optional>
#include <thread>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agency/tasks/standby_snapshots.h"
#include "platform/base/lease_deadline.h"
#include "platform/cluster/membership.h"
#include "platform/crypto/hash.h"
#include "platform/db/mount.h"
#include "platform/db/spare_connections.h"
#include "platform/ip/trusted_proxies.h"
#include "platform/journal/open_journal.h"
#include "platform/text/hex.h"
#include "server/cluster/follower.h"
#include "server/cluster/leader_requirements.h"
#include "server/cluster/peer_listener.h"
#include "server/cluster/seen_rows.h"
#include "server/listeners/grpc_listener.h"
#include "server/listeners/host_name.h"
#include "server/listeners/known_clients.h"
#include "server/listeners/monitoring.h"
#include "server/listeners/stop_signals.h"
#include "server/settings/listen_address.h"
#include "server/storage/archive_check.h"
#include "server/storage/file_mirror.h"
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
// A takeover opens at least so many, and sales wait for them.
constexpr auto kTakeoverConnections = 20;
constexpr auto kDatabaseRetry = milliseconds{500};

// Other machines cannot connect to "any address".
listen_address reachable(listen_address address) {
  if (address.host == "0.0.0.0" || address.host == "::") {
    address.host = host_name();
  }
  return address;
}

// The same after a restart, so that a node need not wait for its own last report to age. The lock
// on the data folder keeps it from being that of two running nodes.
std::string instance_of(std::filesystem::path const& folder) {
  auto boot = std::string{};
  std::ifstream{"/proc/sys/kernel/random/boot_id"} >> boot;
  struct stat about{};
  ::stat(folder.c_str(), &about);
  auto const identity = fmt::format("{} {} {}", boot, about.st_dev, about.st_ino);
  return to_hex(sha256{}.update(identity).finish()).substr(0, 8);
}

// A second attempt covers a database that came back between the failure and the look at it.
bool is_worth_retrying(sql::error const& e, postgres::database const& where, int& other_failures) {
  auto const is_lost = dynamic_cast<postgres::connection_lost const*>(&e) != nullptr;
  return e.primary_code() == SQLITE_BUSY ||
         (is_lost && (postgres::is_away(where) || ++other_failures < 2));
}

}  // namespace

cluster::lease_options lease_options_of(serve_arguments const& arguments) {
  auto const& given = arguments.cluster;
  if (given.key_file.empty()) {
    throw storage_error{"key_file_needed",
                        "--database needs --key-file; `chepiao keys create FILE` makes one",
                        "使用 --database 时必须提供 --key-file，可用 chepiao keys create 生成"};
  }
  return {.where = {.url = given.database},
          .node = node_name_of(arguments),
          .length = seconds{given.lease_seconds},
          .needs_standby = !given.allows_no_standby,
          .instance = instance_of(arguments.data),
          .fitness = {.clock_skew_max = seconds{given.clock_skew_seconds},
                      .settings = shared_settings_of(arguments)}};
}

std::string node_name_of(serve_arguments const& arguments) {
  if (arguments.cluster.database.empty() || !arguments.cluster.node.empty()) {
    return arguments.cluster.node;
  }
  auto const port = parse_listen_address(arguments.listen).port;
  return port != 0 ? fmt::format("{}:{}", host_name(), port)
                   : fmt::format("{}-{}", host_name(), getpid());
}

struct cluster_node::impl {
  impl(serve_arguments const& given,
       cluster::lease_options lease,
       std::filesystem::path data_folder,
       monitoring& watching)
      : arguments{given},
        folder{std::move(data_folder)},
        monitor{watching},
        options{std::move(lease)},
        member{options} {
    prepare_node_folder(folder, options.where, arguments.cluster.key_file);
    mounted.emplace(folder, postgres_stores(), postgres::mount_options{.where = options.where});
    auto const log = journal::open_journal(folder);
    if (arguments.archive.empty() || !exists(folder / "store.db")) {
      require_archive(*log);
    }
    require_seen_rows(folder, *log);
    pull_files(folder);
  }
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
    auto out = cluster::node_report{};
    out.release = CHEPIAO_VERSION;
    out.address = text_of({public_host, public_port.load()});
    out.key_fingerprints = fingerprints;
    out.applied_seq = applied;
    out.catalog_version = static_cast<std::uint64_t>(version);
    out.is_ready = is_ready;
    return out;
  }

  void add_metrics(telemetry::metric_list& list) const {
    auto const status = member.status();
    auto const flag = [](bool is) { return std::uint64_t{is ? 1U : 0U}; };
    auto lag = std::uint64_t{0};
    for (auto const& node : status.nodes) {
      lag = node.name == options.node ? status.lag_of(node) : lag;
    }
    list.gauge("chepiao_cluster_leader",
               "1 on the leader, once it has taken over, unless it is paused.",
               flag(is_leading && !is_paused()));
    list.gauge("chepiao_cluster_node_fit",
               "0 while this node has a problem that bars its election.", flag(member.is_fit()));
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
    // Its end waits for a snapshot that is being written, and a new leader has ports to open.
    if (following) {
      follower_end = std::jthread{[last = std::move(following)]() mutable { last.reset(); }};
    }
  }

  serve_arguments const& arguments;
  std::filesystem::path const folder;
  monitoring& monitor;
  cluster::lease_options const options;
  std::string const public_host = reachable(parse_listen_address(arguments.listen)).host;
  std::atomic<std::uint16_t> public_port{0};  // until it listens
  std::atomic<bool> is_leading{false};
  std::vector<std::unique_ptr<http::port_reservation>> leader_ports;
  cluster::membership member;
  std::optional<postgres::mount> mounted;
  std::optional<postgres::spare_connections> spares;
  std::unique_ptr<follower> following;
  system_io files;
  std::optional<bureau::standby_snapshots> agency_snapshots;
  std::unique_ptr<api::rpc::server> grpc;
  std::unique_ptr<http::server> listener;
  std::unique_ptr<http::server> metrics_listener;
  std::jthread follower_end;
};

std::unique_ptr<cluster_node> cluster_node::open(serve_arguments const& arguments,
                                                 std::filesystem::path const& folder,
                                                 monitoring& monitor,
                                                 stop_signals const& signals) {
  auto const options = lease_options_of(arguments);
  require_leader_settings(arguments);
  auto ports = reserve_leader_ports(arguments);
  auto other_failures = 0;
  do {
    try {
      auto own = std::make_unique<impl>(arguments, options, folder, monitor);
      own->leader_ports = std::move(ports);
      return std::unique_ptr<cluster_node>{new cluster_node{std::move(own)}};
    } catch (sql::error const& e) {
      if (!is_worth_retrying(e, options.where, other_failures)) {
        throw;
      }
      log_repeating_error(fmt::format("waiting for the database: {}", e.what()));
    }
  } while (!signals.wait_for(kDatabaseRetry));
  return nullptr;
}

cluster_node::cluster_node(std::unique_ptr<impl> own) : impl_{std::move(own)} {
  impl_->monitor.add_metrics([this](telemetry::metric_list& list) { impl_->add_metrics(list); });
}

cluster_node::~cluster_node() = default;

bool cluster_node::follow_until_elected(http::server_options& listening,
                                        http::handler const& pages,
                                        stop_signals const& signals) {
  auto& own = *impl_;
  own.following = std::make_unique<follower>(config_of(own.folder, own.arguments), own.member);
  own.member.report_from([&own] {
    auto report = own.report(own.following->applied_seq(), own.following->catalog()->version,
                             own.following->is_ready());
    report.is_lagging = own.following->is_lagging();
    if (auto problem = own.following->problem()) {
      report.problems.push_back(*std::move(problem));
    }
    return report;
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
  own.spares.emplace(own.options.where.url, kTakeoverConnections);
  own.stop_following();
  own.mounted.reset();
  own.mounted.emplace(own.folder, postgres_stores(),
                      postgres::mount_options{.where = own.options.where,
                                              .epoch = own.member.lease()->epoch(),
                                              .doubt = postgres::on_doubt::end_process});
  return true;
}

void cluster_node::prepare_to_lead(server_config& config) {
  config.take_warm_state = [this] { return impl_->following->hand_over(); };
  config.sales.snapshots_at_stop = false;  // the next leader would wait for it
}

void cluster_node::close_follower(server& backend) {
  backend.handlers.resources().cluster_status = [this] { return to_json(impl_->member.status()); };
  impl_->close_follower_ports();
  impl_->leader_ports.clear();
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
  own.is_leading = true;
  spdlog::info("node {} leads in epoch {}", own.options.node, own.member.lease()->epoch());
  own.spares.reset();
  own.close_follower();
  own.member.report_from([&own, &backend] {
    return own.report(backend.sales.writer.figures().durable_seq,
                      backend.catalog.current()->version, !is_paused());
  });
  return {nullptr, [&own, peers](void* /*nothing*/) {
            own.is_leading = false;
            peers->stop();
            own.member.lease()->announce({});
            own.member.report_from({});
          }};
}

void cluster_node::hand_over() {
  impl_->member.leave();
}

}  // namespace chepiao::app
