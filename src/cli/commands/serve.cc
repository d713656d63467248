#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sys/stat.h>

#include "identity/accounts/first_administrator.h"
#include "platform/base/lease_deadline.h"
#include "platform/http_server/server.h"
#include "platform/http_server/static_files.h"
#include "platform/ip/trusted_proxies.h"
#include "platform/text/hex.h"
#include "server/cluster/cluster_node.h"
#include "server/cluster/lease_gate.h"
#include "server/cluster/peer_listener.h"
#include "server/control/console.h"
#include "server/control/control.h"
#include "server/listeners/agency_home.h"
#include "server/listeners/grpc_listener.h"
#include "server/listeners/host_lines.h"
#include "server/listeners/known_clients.h"
#include "server/listeners/monitoring.h"
#include "server/listeners/server_assets.h"
#include "server/listeners/stop_signals.h"
#include "server/listeners/wechat_domain_file.h"
#include "server/listeners/wire12306.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/settings/listen_address.h"
#include "server/storage/archive_location.h"
#include "server/storage/base_loader.h"
#include "server/storage/data_folder.h"
#include "server/storage/store_check.h"
#include "server/storage/store_registry.h"
#include "server/wiring/routes.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

http::server_options options_of(serve_arguments const& arguments) {
  auto const address = parse_listen_address(arguments.listen);
  auto options = http::server_options{};
  options.host = address.host;
  options.port = address.port;
  options.io_threads = arguments.io_threads;
  options.connections_max = static_cast<std::size_t>(arguments.connections_max);
  if (!arguments.tls_certificate.empty()) {
    options.tls = http::tls_files{.certificate_chain = arguments.tls_certificate,
                                  .private_key = arguments.tls_key};
  }
  return options;
}

void log_recovery(recovery_report const& report) {
  for (auto const& note : report.notes) {
    spdlog::warn("{}", note);
  }
  if (report.replica_seq) {
    spdlog::info("took over the follower's state at row {}, and applied {} later rows; epoch {}",
                 *report.replica_seq, report.rows_folded, report.epoch);
    return;
  }
  spdlog::info("recovered from snapshot {} and {} later rows with {} records; epoch {}, state {}",
               report.snapshot_seq, report.rows_folded, report.records_folded, report.epoch,
               report.state_root ? to_hex(*report.state_root).substr(0, 16) : "not hashed");
}

// Beside the one for the web and the API.
struct other_servers {
  std::unique_ptr<http::server> wire;  // null: none, likewise
  std::unique_ptr<http::server> lines;
  std::unique_ptr<api::rpc::server> grpc;
  std::unique_ptr<http::server> metrics;

  void stop() const {
    if (grpc) {
      grpc->stop();
    }
    for (auto* const each : {wire.get(), lines.get(), metrics.get()}) {
      if (each != nullptr) {
        each->stop();
      }
    }
  }
};

void say_welcome(serve_arguments const& arguments,
                 std::string const& address,
                 other_servers const& others,
                 api::public_facts const& facts,
                 std::string const& companion_lines,
                 std::string const& setup_link) {
  fmt::print("chepiao {} {} \"{}\" from {}\n\n  open   {}\n  API    {}/api\n", CHEPIAO_VERSION,
             facts.agency_only ? "dispatches tasks for" : "sells", facts.operator_name,
             arguments.data.string(), address, address);
  if (others.wire) {
    fmt::print("  12306  https://{}:{}\n", parse_listen_address(arguments.wire12306).host,
               others.wire->port());
  }
  if (others.lines) {
    fmt::print("  host   openssl s_client -quiet -connect {}:{}\n",
               parse_listen_address(arguments.host_lines).host, others.lines->port());
  }
  fmt::print("{}{}", grpc_welcome_line(arguments, others.grpc.get()), companion_lines);
  for (auto const& account : facts.demo_accounts) {
    fmt::print("  sign in as {} with {}\n", account.username, account.password);
  }
  // The link is a secret, so it does not go through the logger.
  if (!setup_link.empty()) {
    fmt::print("\nThere is no administrator yet. Set up with this one-time link:\n\n  {}\n",
               setup_link);
  }
  fmt::print("\nCtrl-C stops it.\n");
  std::fflush(stdout);
}

}  // namespace

int serve(serve_arguments const& arguments, server_companion* companion) {
  set_up_log(arguments);
  ::umask(S_IRWXG | S_IRWXO);  // whatever a server creates is for its owner only
  auto options = options_of(arguments);
  auto const signals = stop_signals{};
  auto monitor = monitoring{arguments, node_name_of(arguments)};
  auto const folder = data_folder{arguments.data, when_missing::create, kRestartLockTimeout};
  make_stores_private(folder.path());
  auto bases = std::optional<base_loader>{};  // it outlives every reader of the read models
  auto const files =
      with_wechat_domain_file(http::static_files(server_assets()), arguments.wechat_domain_file);
  auto const pages = arguments.agency_only ? with_agency_home(files) : files;
  auto const is_node = !arguments.cluster.database.empty();
  (is_node ? link_archives : relocate_archives)(folder.path(), arguments.archive);
  auto const node =
      is_node ? cluster_node::open(arguments, folder.path(), monitor, signals) : nullptr;
  if (node) {
    bases.emplace(folder.path());
  }
  if (is_node && !(node && node->follow_until_elected(options, pages, signals))) {
    spdlog::info("stopped");
    return kDone;
  }
  auto const manifest = require_stores(folder.path());
  if (!bases) {
    bases.emplace(folder.path());
  }
  auto config = config_of(folder.path(), arguments);
  if (config.catalog->version == catalog_version{} && !arguments.agency_only) {
    spdlog::warn(
        "there is nothing to sell in {0} yet; import a timetable (chepiao import native FOLDER "
        "--data {0}), or build one in the console",
        arguments.data.string());
  }
  prepare_stores(folder.path(), manifest);
  if (node) {
    node->prepare_to_lead(config);
  }
  auto backend = server{std::move(config)};
  record_stores(folder.path());
  log_recovery(backend.sales.writer.recovered());
  if (backend.payments.counter.takes(payment_method::sandbox, {})) {
    spdlog::warn("{}", sandbox_warning(arguments));
  }
  auto routes = with_known_clients(api_routes(backend), trusted_proxies{arguments.proxies});
  if (node) {
    routes = with_journal_position(api::with_lease_gate(std::move(routes)), backend.sales.writer);
  }
  auto listener = http::server{options, monitor.public_routes(routes), pages};
  backend.handlers.resources().http_figures = [&] { return listener.figures(); };
  if (node) {
    node->close_follower(backend);
    allow_pauses(true);
  }
  listener.start();
  options.port = listener.port();
  auto peers = node ? node->accept_peers(backend, routes, options) : nullptr;
  auto const address = url_of({options.host, options.port}, options.tls.has_value());
  // A browser opens no link to the wildcard address, on which a container listens.
  backend.connected.set_listen_address(
      url_of({options.host == "0.0.0.0" ? "localhost" : options.host, options.port},
             options.tls.has_value()));
  auto const site = backend.config.site.get();
  auto const others = other_servers{
      .wire = open_wire12306(arguments, folder.path(), backend, routes, monitor,
                             node ? api::with_lease_gate : route_middleware{std::identity{}}),
      .lines = open_host_lines(arguments, folder.path(), *backend.agencies.state()),
      .grpc = open_grpc(arguments, monitor.public_routes(routes)),
      .metrics = monitor.open_private_listener(routes)};
  record_stores(folder.path());  // the certificates that those ports generated
  {
    auto const control =
        control_server{folder.path(), [&](std::string const& line) { return obey(backend, line); }};
    auto const token = backend.accounts.service.first_run().issue_token();
    say_welcome(arguments, address, others, backend.config.facts,
                companion != nullptr ? companion->start(address) : "",
                token ? fmt::format("{}/{}/setup#token={}", site,
                                    arguments.agency_only ? "agency" : "console", *token)
                      : "");
    spdlog::info("stopping on signal {}", signals.wait());
    allow_pauses(false);  // stopping would wait for the database
  }
  backend.jobs.stop();  // a running job may take minutes, and sales go on meanwhile
  if (companion != nullptr) {
    companion->stop();
  }
  if (auto* const agencies = backend.agencies.service()) {
    agencies->end_long_polls();
  }
  peers.reset();
  others.stop();
  listener.stop();
  backend.stop();
  if (node) {
    node->hand_over();
  }
  spdlog::info("stopped");
  return kDone;
}

}  // namespace chepiao::app
