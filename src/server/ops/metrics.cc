#include <algorithm>
#include <chrono>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <prometheus/metric_family.h>

#include "agency/service/figures.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/identity.h"
#include "identity/oidc/provider_errors.h"
#include "notify/outbox/outbox.h"
#include "platform/runtime/job_board.h"
#include "platform/runtime/service_failures.h"
#include "retail/payment/provider.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/read_model/projector.h"
#include "server/common/answers.h"
#include "server/ops/http_metrics.h"
#include "server/ops/ops_endpoints.h"

namespace chepiao::api::ops {
namespace {

using prometheus::ClientMetric;
using prometheus::MetricFamily;
using prometheus::MetricType;
using telemetry::metric_list;

void add_pipeline(metric_list& list, pipeline const& sales) {
  auto const f = sales.figures();
  list.gauge("chepiao_journal_durable_seq", "Last journal position known durable.", f.durable_seq);
  list.counter("chepiao_journal_records_total", "Decided commands written to the journal.",
               f.records);
  list.counter("chepiao_journal_batches_total", "Batches flushed to the journal.", f.batches);
  list.counter("chepiao_journal_flush_seconds_total", "Time spent flushing.",
               static_cast<double>(f.flush_microseconds_total) / 1e6);
  list.counter("chepiao_commands_refused_total", "Commands that a rule refused.", f.refusals);
  list.gauge("chepiao_commands_waiting", "Commands in the queue.", f.queue_depth);
  list.gauge("chepiao_commands_waiting_max", "Queue length beyond which even payments are refused.",
             f.queue_limit);
  add_snapshot_metrics(list, f.snapshots, f.snapshots_failed);
  list.gauge("chepiao_departures_open", "Departures with stock in memory.", f.departures_open);
  list.gauge("chepiao_orders_in_memory", "Orders in memory.", f.orders_in_memory);
  list.gauge("chepiao_idempotency_keys", "Idempotency keys remembered.", f.keys_in_memory);
  list.gauge("chepiao_storage_full", "1 while storage takes no more changes.",
             std::uint64_t{f.storage_full ? 1U : 0U});
  list.gauge("chepiao_ready", "1 while commands are accepted.",
             std::uint64_t{sales.ready() ? 1U : 0U});
}

void add_people(metric_list& list, identity const& people) {
  auto const f = people.figures();
  list.gauge("chepiao_sessions_cached", "Sessions known without a query.", f.sessions_cached);
  list.gauge("chepiao_password_hashes_waiting", "Passwords that wait to be hashed.",
             f.hashes_waiting);
}

void add_letters(metric_list& list, outbound::outbox_figures const& f) {
  list.gauge("chepiao_letters_waiting", "Emails waiting to be sent.", f.waiting);
  list.counter("chepiao_letters_sent_total", "Emails accepted by the mail server.", f.sent);
  list.counter("chepiao_letters_postponed_total", "Attempts that are made again later.",
               f.postponed);
  list.counter("chepiao_letters_failed_total", "Emails that failed permanently.", f.failed);
}

void add_hall(metric_list& list, waiting_hall const& hall) {
  auto const f = hall.figures();
  list.gauge("chepiao_waiting_rooms_waiting", "People in waiting rooms.", f.waiting);
  list.gauge("chepiao_waiting_rooms_let_in",
             "People admitted to current and recent on-sale events.", f.let_in);
  list.counter("chepiao_waiting_rooms_write_failures_total",
               "Pages of waiting room records that could not be written.", f.writes_failed);
}

MetricFamily by_word(std::string name,
                     std::string help,
                     std::string const& label,
                     MetricType type,
                     std::map<std::string_view, std::uint64_t> const& counts) {
  auto out = MetricFamily{std::move(name), std::move(help), type, {}};
  for (auto const& [word, count] : counts) {
    auto metric = ClientMetric{};
    metric.label = {{label, std::string{word}}};
    metric.counter.value = metric.gauge.value = static_cast<double>(count);
    out.metric.push_back(std::move(metric));
  }
  return out;
}

void add_agencies(metric_list& list, agency_figures const& f) {
  list.family(by_word("chepiao_agency_tasks", "Unfinished agency tasks.", "state",
                      MetricType::Gauge, f.tasks));
  list.gauge("chepiao_agency_terminals_online", "Terminals that ask for tasks.",
             f.terminals_online);
  list.gauge("chepiao_agency_polls_waiting", "Terminals that wait for a task.", f.polls_waiting);
  list.gauge("chepiao_agency_journal_durable_seq",
             "Last position of the agencies' journal known durable.", f.durable_seq);
  list.gauge("chepiao_agency_requests_waiting", "Requests that wait for the agencies' writer.",
             f.requests_waiting);
  list.counter("chepiao_agency_overloaded_total", "Requests that the agencies' writer rejected.",
               f.requests_shed);
  list.gauge("chepiao_host_sessions", "Host sessions in memory.", f.host_sessions);
  list.counter("chepiao_host_commands_total", "Requests to host sessions.", f.host_commands);
  list.counter("chepiao_host_refusals_total", "Of these, refused.", f.host_refusals);
  list.counter("chepiao_agency_failures_total", "Answers for agencies that failed.", f.failures);
  list.family(by_word("chepiao_agency_distrusted_total",
                      "Signed requests that failed verification.", "fault", MetricType::Counter,
                      f.faults));
}

// Every series starts at zero, so that an alert on an increase sees the first failure.
void add_service_failures(metric_list& list, service_failures const& failures) {
  auto services = std::vector{oidc::kServiceName, std::string_view{"gtfs_realtime"},
                              std::string_view{"timetable_feed"}};
  for (auto i = std::size_t{0}; i < payment::kBrands; ++i) {
    services.push_back(name_of(static_cast<payment::brand>(i)));
  }
  auto counts = std::map<std::pair<std::string_view, failure_reason>, std::uint64_t>{};
  for (auto const& each : failures.entries()) {
    counts[{each.latest.service, each.latest.reason}] += each.count;
  }
  auto family =
      MetricFamily{"chepiao_service_failures_total",
                   "Failed calls to payment providers, single sign-on and realtime feeds.",
                   MetricType::Counter,
                   {}};
  for (auto const service : services) {
    for (auto i = std::size_t{0}; i < kFailureReasons; ++i) {
      auto const reason = static_cast<failure_reason>(i);
      auto metric = ClientMetric{};
      metric.label = {{"service", std::string{service}}, {"reason", std::string{name_of(reason)}}};
      metric.counter.value = static_cast<double>(counts[{service, reason}]);
      family.metric.push_back(std::move(metric));
    }
  }
  list.family(std::move(family));
}

std::vector<ClientMetric::Label> labels_of(request_metrics::seen_route const& route) {
  return {{"method", route.method}, {"route", route.pattern}};
}

void add_answers(metric_list& list, request_metrics const& seen) {
  auto family = MetricFamily{"chepiao_http_answers_total",
                             "Answers by route and class of status; none: the client got 500.",
                             MetricType::Counter,
                             {}};
  for (auto const& route : seen.routes()) {
    for (auto i = std::size_t{0}; i < route.count.by_status_class.size(); ++i) {
      auto const answers = route.count.by_status_class[i].load(std::memory_order_relaxed);
      if (answers == 0) {
        continue;
      }
      auto metric = ClientMetric{};
      metric.label = labels_of(route);
      metric.label.push_back({"status", i == 0 ? "none" : std::to_string(i) + "xx"});
      metric.counter.value = static_cast<double>(answers);
      family.metric.push_back(std::move(metric));
    }
  }
  list.family(std::move(family));
}

void add_route_failures(metric_list& list, request_metrics const& seen) {
  auto family = MetricFamily{"chepiao_http_failures_total",
                             "Requests answered with internal, storage_failed or storage_full.",
                             MetricType::Counter,
                             {}};
  for (auto const& route : seen.routes()) {
    // A route that is in use reports 0, so that its first failure shows as an increase.
    if (std::ranges::any_of(route.count.by_latency, [](auto const& each) { return each > 0; })) {
      auto const failures = route.count.failures.load(std::memory_order_relaxed);
      auto& metric = family.metric.emplace_back();
      metric.label = labels_of(route);
      metric.counter.value = static_cast<double>(failures);
    }
  }
  list.family(std::move(family));
}

ClientMetric::Histogram histogram_of(request_metrics::counters const& count) {
  auto out = ClientMetric::Histogram{};
  for (auto i = std::size_t{0}; i < count.by_latency.size(); ++i) {
    out.sample_count += count.by_latency[i].load(std::memory_order_relaxed);
    auto const last = i == request_metrics::kBounds.size();
    out.bucket.push_back(
        {out.sample_count, last ? std::numeric_limits<double>::infinity()
                                : static_cast<double>(request_metrics::kBounds[i]) / 1e6});
  }
  out.sample_sum = static_cast<double>(count.microseconds.load(std::memory_order_relaxed)) / 1e6;
  return out;
}

void add_latencies(metric_list& list, request_metrics const& seen) {
  auto family = MetricFamily{"chepiao_http_answer_seconds",
                             "Time from a request's dispatch to its answer.",
                             MetricType::Histogram,
                             {}};
  for (auto const& route : seen.routes()) {
    auto metric = ClientMetric{};
    metric.histogram = histogram_of(route.count);
    if (metric.histogram.sample_count > 0) {
      metric.label = labels_of(route);
      family.metric.push_back(std::move(metric));
    }
  }
  list.family(std::move(family));
}

// A job that never ran has no time, so that its age raises no alert on a new installation.
void add_jobs(metric_list& list, job_board const& jobs) {
  auto ended = metric_list::series{};
  auto failed = metric_list::series{};
  for (auto const& job : jobs.list()) {
    if (job.history.outcome != job_outcome::never_ran) {
      ended.emplace_back(
          job.name, std::chrono::duration<double>{job.history.ended_at.time_since_epoch()}.count());
    }
    failed.emplace_back(job.name, job.history.outcome == job_outcome::failed ? 1 : 0);
  }
  list.gauge("chepiao_job_last_run_timestamp_seconds", "When a daily job last ended, in Unix time.",
             "name", ended);
  list.gauge("chepiao_job_failed", "1 if the last run of a daily job failed.", "name", failed);
}

}  // namespace

void add_listener_metrics(metric_list& list, http::server_figures const& f) {
  list.gauge("chepiao_http_connections_open", "Open connections.", f.connections_open);
  list.counter("chepiao_http_connections_total", "Connections accepted.", f.connections_total);
  list.counter("chepiao_http_connections_refused_total", "Connections turned away.",
               f.connections_refused);
  list.counter("chepiao_http_requests_received_total", "Requests read.", f.requests_total);
  list.gauge("chepiao_http_requests_in_flight", "Requests being answered.", f.requests_in_flight);
  list.counter("chepiao_http_gate_refusals_total", "Requests refused by the header gate.",
               f.gate_refusals);
  list.gauge("chepiao_http_streams_open", "Open event streams.", f.streams_open);
  list.gauge("chepiao_http_body_bytes", "Memory reserved for large request bodies.", f.body_bytes);
  list.counter("chepiao_http_bodies_refused_total",
               "Large request bodies refused because their memory budget was used up.",
               f.bodies_refused);
  list.counter("chepiao_http_handler_failures_total", "Requests answered 500.", f.handler_failures);
}

void add_route_metrics(metric_list& list, request_metrics const& seen) {
  add_answers(list, seen);
  add_route_failures(list, seen);
  add_latencies(list, seen);
}

void add_snapshot_metrics(metric_list& list, std::uint64_t written, std::uint64_t failed) {
  list.counter("chepiao_snapshots_total", "Snapshots written.", written);
  list.counter("chepiao_snapshots_failed_total", "Snapshots that could not be written.",
               failed);
}

void add_read_model_metrics(metric_list& list,
                            projector const& projected,
                            reporting_store const& sums,
                            reporting_store const& index) {
  list.gauge("chepiao_projection_applied_seq", "Journal position that the store has reached.",
             projected.applied_seq());
  list.gauge("chepiao_projection_lag_batches",
             "Durable batches that the store has not applied yet.", projected.lag_batches());
  list.counter("chepiao_projection_failures_total", "Transactions that the store refused.",
               projected.failures());
  list.gauge("chepiao_projection_given_up", "1 once the store waits for the next start.",
             std::uint64_t{projected.has_given_up() ? 1U : 0U});
  list.gauge("chepiao_reporting_lag_rows",
             "Journal rows that are not in both sums.db and reporting.db yet.",
             std::max(sums.lag_rows(), index.lag_rows()));
  list.gauge("chepiao_sums_lag_seconds", "How far cash and daily sums are behind the journal.",
             std::chrono::duration<double>{sums.lag()}.count());
  list.gauge("chepiao_order_index_lag_seconds",
             "How far the order index and the departures board are behind the journal.",
             std::chrono::duration<double>{index.lag()}.count());
  list.counter("chepiao_reporting_failures_total", "Failed updates of sums.db and reporting.db.",
               sums.failures() + index.failures());
}

void add_shed_metrics(metric_list& list,
                      load_shedder const& entrance,
                      std::array<std::uint64_t, kUrgencies> const& by_queue) {
  auto family = MetricFamily{"chepiao_overloaded_total",
                             "Requests refused as overloaded, by urgency; queue: too many wait to "
                             "be decided, lag: connections wait too long to be read.",
                             MetricType::Counter,
                             {}};
  for (auto i = std::size_t{0}; i < kUrgencies; ++i) {
    auto const u = static_cast<urgency>(i);
    for (auto const& [why, count] :
         {std::pair{"queue", by_queue[i]}, std::pair{"lag", entrance.turned_away(u)}}) {
      auto metric = ClientMetric{};
      metric.label = {{"urgency", std::string{name_of(u)}}, {"why", why}};
      metric.counter.value = static_cast<double>(count);
      family.metric.push_back(std::move(metric));
    }
  }
  list.family(std::move(family));
}

http::response metrics_response(metric_list const& list) {
  auto response = private_json(200, list.text());
  response.content_type = "text/plain; version=0.0.4; charset=utf-8";
  return response;
}

http::response leader_metrics(request_context const& c, metric_sources const& sources) {
  auto list = metric_list{};
  list.counter("chepiao_clock_jumps_total", "Changes of the system clock since the start.",
               c.time.jumps());
  add_pipeline(list, c.sales);
  list.gauge("chepiao_catalog_version", "The number of the catalog version in force.",
             std::uint64_t{std::to_underlying(c.catalog.version)});
  add_shed_metrics(list, sources.shedder, c.sales.figures().shed);
  add_read_model_metrics(list, c.projection, c.sums, c.reporting);
  list.counter("chepiao_reader_failures_total", "Answers on a reader's thread that failed.",
               c.readers.failures());
  add_people(list, c.accounts);
  if (c.outbox != nullptr) {
    add_letters(list, c.outbox->figures());
  }
  add_hall(list, c.waiting_rooms);
  add_service_failures(list, c.failures);
  if (c.agencies != nullptr) {
    add_agencies(list, figures_of(*c.agencies));
  }
  if (sources.listener) {
    add_listener_metrics(list, sources.listener());
  }
  add_route_metrics(list, sources.requests);
  add_jobs(list, c.jobs);
  if (sources.more) {
    sources.more(list);
  }
  return metrics_response(list);
}

}  // namespace chepiao::api::ops
