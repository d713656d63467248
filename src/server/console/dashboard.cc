#include <algorithm>
#include <chrono>
#include <limits>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "back_office/dashboard/failed_payments.h"
#include "back_office/dashboard/waitlist_demand.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/dashboard_sums.h"
#include "back_office/reports/report_service.h"
#include "contract/dashboard.h"
#include "notify/outbox/outbox.h"
#include "planning/catalog_versions/unsellable.h"
#include "platform/base/await_result.h"
#include "platform/runtime/job_board.h"
#include "platform/runtime/service_failures.h"
#include "platform/text/utf8.h"
#include "retail/payment/payment_counter.h"
#include "sales/read_model/projector.h"
#include "server/common/payment_names.h"
#include "server/console/departures/board_json.h"
#include "server/console/endpoints.h"
#include "server/console/maintenance/clock.h"
#include "server/console/staff_access.h"
#include "server/contract/money.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"
#include "server/health/check.h"
#include "server/health/data_disk.h"

// The dashboard and its list of failed payments. No part has a cost that grows with the number of
// orders.

namespace chepiao::api::console {
namespace {

// Short, because the page asks again soon and says when it is behind.
constexpr auto kDashboardCatchUp = milliseconds{200};
// Counting stops here, and the page shows "100+".
constexpr auto kCountedMax = std::size_t{100};
constexpr auto kNewestFailure = std::numeric_limits<std::int64_t>::max();

struct dashboard_state {
  dashboard_state(leader_services const& server, health::check_list const& all)
      : views{server.audit_log}, box{*server.mail}, checks{all} {}

  view_audit views;
  outbound::outbox& box;  // also while nothing can be sent
  health::check_list const& checks;
  // What cannot be sold changes only with the catalog and the day.
  std::mutex mutex;
  std::optional<std::pair<catalog_version, service_day>> unsellable_key;
  unsellable_list unsellable;
};

contract::DashboardSales dashboard_day(request_context const& c,
                                       sql::connection& db,
                                       service_day day,
                                       instant until) {
  auto total = reports::sales_sum{};
  auto hours = std::vector<contract::DashboardSalesHoursItem>(24);
  for (auto const& [begins_at, sum] : reports::sales_by_quarter(
           db, c.schedule.money, c.schedule.day_start(day), c.schedule.day_start(day + 1))) {
    auto const local = begins_at + c.schedule.operator_offset(begins_at);
    auto const index = std::chrono::floor<std::chrono::hours>(local.time_since_epoch()).count();
    auto& hour = hours[static_cast<std::size_t>(index) % hours.size()];
    hour = {.tickets = hour.tickets + sum.tickets, .revenue = hour.revenue + count(sum.revenue)};
    if (begins_at >= until) continue;
    total.tickets += sum.tickets;
    total.orders += sum.orders;
    total.refunded_tickets += sum.refunded_tickets;
    total.revenue += sum.revenue;
    total.refunded += sum.refunded;
  }
  return {.date = day,
          .until = c.local(until),
          .tickets = total.tickets,
          .orders = total.orders,
          .refunded_tickets = total.refunded_tickets,
          .revenue = contract::money(total.revenue, c.schedule.money),
          .refunded = contract::money(total.refunded, c.schedule.money),
          .hours = std::move(hours)};
}

contract::DashboardSalesField dashboard_sales(request_context const& c, instant now) {
  constexpr auto kDaysOfWeek = 7;
  auto const today = c.schedule.today(now);
  // The sums are kept by quarter hour, so both days are counted to the end of the current one.
  auto const until = now - now.time_since_epoch() % reports::kQuarterHour + reports::kQuarterHour;
  // The same time on the wall clock, also if summer time began or ended in between.
  auto then = until - std::chrono::days{kDaysOfWeek};
  then += c.schedule.operator_offset(until) - c.schedule.operator_offset(then);
  return c.sums.read([&](sql::connection& db) -> contract::DashboardSalesField {
    return {.today = dashboard_day(c, db, today, until),
            .last_week = dashboard_day(c, db, today + -kDaysOfWeek, then)};
  });
}

std::vector<contract::BoardDeparture> dashboard_departures(request_context const& c, instant now) {
  constexpr auto kShown = std::size_t{8};
  auto const next = c.reporting.read(
      [&](sql::connection& db) { return next_departures(db, c.schedule, now, kShown); });
  return contract::list_of(
      next, [&](auto const& each) { return board_departure_json(c.schedule, each, now); });
}

std::optional<contract::integer> dashboard_load(request_context const& c, instant now) {
  auto const today = c.schedule.today(now);
  auto const report = c.reports.builder.build({.kind = reports::report_kind::segment_load,
                                               .days = {today, today},
                                               .by = reports::grouping::period},
                                              c.catalog);
  auto const* const load = std::get_if<std::int64_t>(&report.value().totals.rows.at(0).at(0));
  if (load == nullptr) return std::nullopt;
  return *load;
}

contract::DashboardWaitlist dashboard_waitlist(request_context const& c, instant now) {
  constexpr auto kShown = std::size_t{5};
  // People may still wait at a later stop of a train that started some days ago.
  constexpr auto kLongestRunDays = 3;
  return c.reporting.read([&](sql::connection& db) {
    auto const total = total_waiting(db);
    auto out = contract::DashboardWaitlist{
        .orders = total.orders, .passengers = total.passengers, .departures = {}};
    for (auto const id : most_waitlisted(db, c.schedule.today(now) + -kLongestRunDays, kShown)) {
      if (auto departure = find_board_departure(db, c.schedule, id)) {
        out.departures.push_back(
            board_departure_json(c.schedule, {*std::move(departure), stop_index{}}, now));
      }
    }
    return out;
  });
}

auto dashboard_unsellable(request_context const& c, dashboard_state& state, instant now) {
  auto const key = std::pair{c.catalog.version, c.schedule.today(now)};
  auto const lock = std::scoped_lock{state.mutex};
  if (state.unsellable_key != key) {
    state.unsellable = unsellable_in(c.catalog.content, now);
    state.unsellable_key = key;
  }
  return unsellable_json(state.unsellable);
}

contract::BoundedCount bounded_count(std::size_t found, bool may_be_more = false) {
  return {.count = std::min(found, kCountedMax), .more = may_be_more || found > kCountedMax};
}

contract::BoundedCount count_retried(request_context const& c, bool of_refunds) {
  return bounded_count(static_cast<std::size_t>(std::ranges::count_if(
      c.payments.worries(), [&](auto const& each) { return (each.payout != 0) == of_refunds; })));
}

contract::DashboardPayments dashboard_payments(request_context const& c, instant now) {
  auto const failed = c.reporting.read([&](sql::connection& db) {
    return count_failed_payments(db, c.schedule.day_start(c.schedule.today(now)), kCountedMax + 1);
  });
  return {.failed_today = bounded_count(failed), .retrying = count_retried(c, false)};
}

contract::DashboardRefunds dashboard_refunds(request_context const& c) {
  auto const money = await_result<money_under_way>(
      [&](auto done) { c.sales.find_money({}, pipeline::kMoneyAtOnce, std::move(done)); });
  auto const disputes = c.reporting.read(
      [](sql::connection& db) { return count_open_disputes(db, kCountedMax + 1); });
  // Refused under overload, when the rest of the dashboard matters most: the count is "0+".
  return {.due = bounded_count(money ? money->due.size() : 0, !money || money->next),
          .failing = count_retried(c, true),
          .open_disputes = bounded_count(disputes)};
}

contract::DashboardEmails dashboard_emails(request_context const& c) {
  if (c.outbox == nullptr) return {.sending = false, .failed = bounded_count(0), .waiting = 0};
  auto const failed =
      c.outbox->list(outbound::letter_state::failed, kNewestFailure, kCountedMax + 1);
  return {.sending = true,
          .failed = bounded_count(failed.size()),
          .waiting = c.outbox->figures().waiting};
}

contract::DashboardProviders dashboard_providers(request_context const& c, instant now) {
  auto const is_recent = [&](auto const& each) {
    return each.last_at > now - std::chrono::days{1};
  };
  return {.recent_errors = std::ranges::count_if(c.failures.entries(), is_recent)};
}

contract::DashboardHealthBackup dashboard_backup(request_context const& c,
                                                 std::vector<job_view> const& jobs) {
  auto const job = std::ranges::find(jobs, "backup", &job_view::name);
  if (job == jobs.end()) return {.status = "not_scheduled"};
  if (job->history.outcome == job_outcome::never_ran) return {.status = "never_ran"};
  return {.status = job->history.outcome == job_outcome::done ? "done" : "failed",
          .ended_at = c.local(job->history.ended_at)};
}

std::vector<contract::HealthCheck> dashboard_checks(health::check_list const& checks) {
  auto out = std::vector<contract::HealthCheck>{};
  for (auto const& each : checks) {
    if (auto const found = run_check(each)) {
      out.push_back({.name = each.name,
                     .level = name_of(found->is),
                     .label_zh = each.label.zh,
                     .label_en = each.label.en,
                     .text_zh = found->summary.zh,
                     .text_en = found->summary.en,
                     .page = contract::unless_empty(each.page)});
    }
  }
  return out;
}

contract::DashboardHealth dashboard_health(request_context const& c,
                                           health::check_list const& checks) {
  auto const figures = c.sales.figures();
  auto const projected = std::min(c.projection.applied_seq(), figures.durable_seq);
  auto out = contract::DashboardHealth();
  out.journal = {.position = figures.durable_seq,
                 .storage_full = figures.storage_full,
                 .commands_waiting = figures.queue_depth,
                 .failed_snapshots = figures.snapshots_failed};
  out.order_store = {.lag_rows = figures.durable_seq - projected,
                     .failures = c.projection.failures(),
                     .stopped = c.projection.has_given_up()};
  out.reporting_store = {.lag_rows = std::max(c.sums.lag_rows(), c.reporting.lag_rows()),
                         .failures = c.sums.failures() + c.reporting.failures()};
  if (auto const space = health::disk_space(c.data_folder)) {
    out.disk.emplace() = {.free_bytes = space->available, .total_bytes = space->capacity};
  }
  out.damaged_stores = contract::list_of(health::damaged_stores(c.data_folder));
  auto const jobs = c.jobs.list();
  for (auto const& each : jobs) {
    if (each.history.outcome == job_outcome::failed) out.failed_jobs.emplace_back(each.name);
  }
  out.backup = dashboard_backup(c, jobs);
  out.checks = dashboard_checks(checks);
  out.clock = clock_state_json(c);
  return out;
}

result<contract::Dashboard> get_dashboard(request_context const& c, dashboard_state& state) {
  auto const has_sums = c.sums.catch_up(kDashboardCatchUp);
  auto const is_current = c.reporting.catch_up(kDashboardCatchUp) && has_sums;
  auto const now = c.time.now();
  auto out = contract::Dashboard{.up_to_date = is_current, .as_of = c.local(now)};
  auto shown = std::string{};
  // A part needs the permission of the list that it sums up.
  auto const show = [&](std::string_view part, std::string_view list) {
    if (!caller_may(c, list)) return false;
    shown.append(shown.empty() ? "" : ", ").append(part);
    return true;
  };
  if (show("sales", "getSalesReport")) out.sales = dashboard_sales(c, now);
  if (show("departures", "listDepartures")) out.departures = dashboard_departures(c, now);
  if (show("load", "getSegmentLoadReport")) out.load_permille.emplace(dashboard_load(c, now));
  if (show("waitlist", "listDepartures")) out.waitlist = dashboard_waitlist(c, now);
  if (show("unsellable", "listDrafts")) out.unsellable = dashboard_unsellable(c, state, now);
  if (show("payments", "listFailedPayments")) out.payments = dashboard_payments(c, now);
  if (show("refunds", "listPayouts")) out.refunds = dashboard_refunds(c);
  if (show("passenger_calls", "listPassengerCalls")) {
    out.passenger_calls = bounded_count(state.box.calls(kCountedMax + 1).size());
  }
  if (show("emails", "listLetters")) out.emails = dashboard_emails(c);
  if (show("providers", "listServiceFailures")) out.providers = dashboard_providers(c, now);
  if (show("health", "listJobs")) out.health = dashboard_health(c, state.checks);
  record_view(c, state.views, std::move(shown));
  return out;
}

result<contract::FailedPayments> list_failed_payments(
    request_context const& c, contract::ListFailedPaymentsQuery const& query) {
  auto const before = TRY(number_parameter(query.cursor, "cursor", 1)).value_or(kNewestFailure);
  auto const is_current = c.reporting.catch_up();
  auto const found = c.reporting.read([&](sql::connection& db) {
    return failed_payments(db, before, query.limit.as<std::size_t>() + 1);
  });
  auto const convert = [&](failed_payment const& each) -> contract::FailedPaymentsPaymentsItem {
    return {.payment_id = to_text(each.payment),
            .order_id = to_text(each.order),
            .method = name_of(each.method),
            .total = contract::money(each.amount, each.money),
            .ended_at = c.local(each.ended_at)};
  };
  auto page = paginate(found, {query.limit}, convert,
                       [](auto const& last) { return std::to_string(last.number); });
  auto out = contract::FailedPayments{.up_to_date = is_current,
                                      .next_cursor = page.next,
                                      .payments = std::move(page.items),
                                      .retrying = {}};
  for (auto const& each : c.payments.worries()) {
    if (each.payout != 0) continue;
    out.retrying.push_back({.payment_id = to_text(each.payment),
                            .method = name_of(method_of(each.by)),
                            .attempts = each.tries,
                            .total = contract::money(each.amount, each.money),
                            .since = c.local(each.since),
                            .next_attempt_at = c.local(each.next),
                            .message = repaired_utf8(each.said)});
  }
  return out;
}

}  // namespace

void add_dashboard_endpoints(endpoint_table& table, health::check_list const& checks) {
  auto const state = std::make_shared<dashboard_state>(table.environment->leader.value(), checks);
  table.add<op::getDashboard>(
      [state](request_context const& c) { return get_dashboard(c, *state); });
  table.add<op::listFailedPayments>(list_failed_payments);
}

}  // namespace chepiao::api::console
