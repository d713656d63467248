#include "server/cluster/follower.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <iterator>
#include <utility>

#include <spdlog/spdlog.h>

#include "contract/service.h"
#include "platform/http_proxy/forwarder.h"
#include "server/cluster/followed_connections.h"
#include "server/cluster/followed_wording.h"
#include "server/cluster/forwarded_routes.h"
#include "server/cluster/journal_follower.h"
#include "server/cluster/leader_probe.h"
#include "server/cluster/local_reads.h"
#include "server/cluster/peer_listener.h"
#include "server/cluster/retry_after.h"
#include "server/common/cluster_refusals.h"
#include "server/common/planner_pool.h"
#include "server/ops/http_metrics.h"
#include "server/ops/ops_endpoints.h"
#include "server/v1/endpoints.h"
#include "server/wiring/country_in_force.h"
#include "server/wiring/route_generations.h"

namespace chepiao::app {
namespace {

constexpr auto kPositionTimeout = milliseconds{150};
constexpr auto kPositionWaitersMax = std::size_t{4096};

refusal_id code_of(http::forward_outcome outcome) {
  using enum http::forward_outcome;
  return outcome == unknown       ? refusal_code::outcome_unknown
         : outcome == unreachable ? refusal_code::no_leader
                                  : refusal_code::overloaded;
}

// A takeover is quick, so clients are asked back sooner than after other 503s.
http::response forwarding_failure(http::forward_outcome outcome) {
  return api::refused_for(code_of(outcome), seconds{1});
}

// Without Retry-After, which would make the server delay the next check on that connection.
http::response failed_check(refusal_id code) {
  return api::refused_for(code, seconds{0});
}

}  // namespace

struct follower::impl {
  impl(server_config settings, cluster::membership const& node)
      : catalog{std::move(settings.catalog)}, config{std::move(settings)}, member{node} {}

  bool is_isolated() const { return is_following && probe.is_isolated(); }
  std::optional<std::string> leader() const {
    return is_following && !is_isolated() ? member.leader_address() : std::nullopt;
  }
  // An unfit node would answer by the wrong time or settings, so it forwards searches too.
  api::replica_status status() const {
    auto found = journal.status();
    found.is_ready = found.is_ready && member.is_fit();
    return found;
  }
  // Nothing if a load balancer may use this node.
  std::optional<refusal_id> why_not_ready() const;
  http::handler forwarding() { return std::bind_front(&http::forwarder::forward, &forwarder); }

  api::endpoint_environment environment();
  void add_node_endpoints(api::endpoint_table&) const;
  std::vector<http::route> all_routes();
  http::response metrics_response() const;

  system_io files;
  system_clock time;
  system_rng random;
  server_overrides const no_overrides{};
  live_catalog catalog;
  country_in_force const country{catalog};
  server_config const config;
  module_environment const env{config, no_overrides, catalog, files, time, random};
  cluster::membership const& member;
  std::atomic<bool> is_following = true;
  api::request_metrics metrics;
  std::function<http::server_figures()> listener_figures;

  followed_connections connections{env};
  followed_wording wording{config.folder};
  live_feed feed;
  api::position_waiter waiter{kPositionTimeout, kPositionWaitersMax};
  api::worker_pool readers{{.threads = 2, .queue_max = 256}};
  api::worker_pool planners{api::planner_pool_options()};
  journal_follower journal{env, feed, waiter, [this] {
                             connections.refresh();
                             wording.refresh();
                           }};
  leader_probe probe{peer_key_of(config.folder), [this] { return member.leader_address(); },
                     [this] { return journal.status().age; }};
  http::forwarder forwarder{{.peer_key = peer_key_of(config.folder),
                             .upstream = [this] { return leader(); },
                             .failure = forwarding_failure}};
  api::local_reads reads{{.status = [this] { return status(); },
                          .waiter = waiter,
                          .poll_journal = [this] { journal.poll_now(); },
                          .has_leader = [this] { return leader().has_value(); },
                          .forward = forwarding(),
                          .time = time},
                         config.abuse_rules.rates,
                         random};
  route_generations generations{catalog, [this](shared_catalog const& version) {
                                  return std::make_unique<catalog_resources>(version, config.facts,
                                                                             feed, random);
                                }};
  std::vector<http::route> const routes = all_routes();
};

api::endpoint_environment follower::impl::environment() {
  return {.node = {time, journal.sales(), connections.payments},
          .leader = std::nullopt,
          .current_version = [this] { return generations.current(); },
          .enqueue =
              [this](api::pool_name pool, urgency priority, auto work) {
                return (pool == api::pool_name::planners ? planners : readers)
                    .run(priority, std::move(work));
              }};
}

std::optional<refusal_id> follower::impl::why_not_ready() const {
  if (!member.is_fit()) {
    return refusal_code::node_unfit;
  }
  if (!journal.status().is_ready) {
    return refusal_code::catching_up;
  }
  return is_isolated() ? std::optional{refusal_code::no_leader} : std::nullopt;
}

void follower::impl::add_node_endpoints(api::endpoint_table& table) const {
  using context = api::public_context;
  api::ops::add_static_endpoints(table);
  table.add<api::op::getReadiness>([this](context const&) -> result<http::response> {
    auto const why = why_not_ready();
    return why ? failed_check(*why) : api::ops::plain_text("ready\n");
  });
  table.add<api::op::getLeadership>([](context const&) -> result<http::response> {
    return failed_check(refusal_code::not_leader);
  });
  table.add<api::op::getMetrics>(
      [this](context const&) -> result<http::response> { return metrics_response(); });
}

std::vector<http::route> follower::impl::all_routes() {
  auto all = std::vector<http::route>{};
  auto searches = api::endpoint_table{environment()};
  api::v1::add_search_endpoints(searches);
  for (auto& row : searches.rows) {
    all.push_back(reads.build(std::move(row)));
  }
  auto own = api::endpoint_table{environment()};
  add_node_endpoints(own);
  std::ranges::transform(own.rows, std::back_inserter(all), api::plain_route);
  std::ranges::move(api::forwarded_routes(all, forwarding()), std::back_inserter(all));
  for (auto& each : all) {
    each = metrics.wrap(std::move(each));
  }
  return all;
}

http::response follower::impl::metrics_response() const {
  auto const status = journal.status();
  auto const forwarded = forwarder.metrics();
  auto by_outcome = telemetry::metric_list::series{};
  for (auto i = std::size_t{0}; i < forwarded.by_outcome.size(); ++i) {
    auto const outcome = static_cast<http::forward_outcome>(i);
    by_outcome.emplace_back(
        outcome == http::forward_outcome::answered ? "answered" : code_of(outcome).row().wire_code,
        static_cast<double>(forwarded.by_outcome[i]));
  }
  auto list = telemetry::metric_list{};
  list.gauge("chepiao_ready", "1 while this follower answers searches itself.",
             std::uint64_t{why_not_ready() ? 0U : 1U});
  list.gauge("chepiao_catalog_version", "The number of the catalog version in force.",
             std::uint64_t{std::to_underlying(catalog.current()->version)});
  list.gauge("chepiao_journal_durable_seq", "Last journal position known durable.",
             status.applied_seq);
  list.gauge("chepiao_follower_applied_seq", "Last journal position that this follower applied.",
             status.applied_seq);
  list.gauge("chepiao_follower_data_age_seconds",
             "Time since this follower last saw the end of the journal.",
             std::chrono::duration<double>{status.age}.count());
  list.gauge("chepiao_follower_lagging",
             "1 while this follower's engine or a read model is too far behind to take over.",
             std::uint64_t{journal.is_lagging() ? 1U : 0U});
  list.counter("chepiao_forwarded_requests_total", "Requests for the leader, by outcome.",
               "outcome", by_outcome);
  list.gauge("chepiao_forwarded_requests_in_flight",
             "Requests, event streams and WebSockets being forwarded.", forwarded.in_flight);
  journal.add_metrics(list);
  api::ops::add_shed_metrics(list, reads.shedder());
  if (listener_figures) {
    api::ops::add_listener_metrics(list, listener_figures());
  }
  api::ops::add_route_metrics(list, metrics);
  return api::ops::metrics_response(list);
}

follower::follower(server_config config, cluster::membership const& member)
    : impl_{std::make_unique<impl>(std::move(config), member)} {
  impl_->journal.start();
  impl_->probe.start();
}

// Work in these threads refers to the replica and the routes.
follower::~follower() {
  stop_following();
  impl_->journal.sales().stop_reads();
  impl_->readers.drain();
  impl_->planners.drain();
}

std::vector<http::route> const& follower::routes() const {
  return impl_->routes;
}

void follower::report_listener(std::function<http::server_figures()> figures) {
  impl_->listener_figures = std::move(figures);
}

void follower::stop_following() {
  if (!impl_->is_following.exchange(false)) {
    return;
  }
  impl_->waiter.stop();
  impl_->probe.stop();
  impl_->journal.stop();
  spdlog::info("stopped following at journal position {}", applied_seq());
}

std::shared_ptr<recovered_state> follower::hand_over() {
  return impl_->journal.sales().hand_over();
}

std::optional<cluster::node_problem> follower::problem() const {
  return impl_->journal.problem();
}

bool follower::is_ready() const {
  return impl_->journal.status().is_ready;
}

bool follower::is_lagging() const {
  return impl_->journal.is_lagging();
}

std::uint64_t follower::applied_seq() const {
  return impl_->journal.status().applied_seq;
}

shared_catalog follower::catalog() const {
  return impl_->catalog.current();
}

}  // namespace chepiao::app
