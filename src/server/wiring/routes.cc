#include "server/wiring/routes.h"
#include "server/agency/wire_answer.h"
#include "server/common/answers.h"

#include <functional>
#include <utility>

#include "agency/service/cloud.h"
#include "platform/base/check.h"
#include "server/accounting/endpoints.h"
#include "server/agency/endpoints.h"
#include "server/connections/endpoints.h"
#include "server/console/compensation.h"
#include "server/console/endpoints.h"
#include "server/console/maintenance/clock.h"
#include "server/endpoint/endpoint_table.h"
#include "server/middleware/middleware_chain.h"
#include "server/middleware/read_only_gate.h"
#include "server/ops/ops_endpoints.h"
#include "server/resellers/endpoints.h"
#include "server/v1/compensation.h"
#include "server/v1/endpoints.h"
#include "server/wiring/event_metrics.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

api::leader_services leader_services_of(server& s) {
  auto& shared = s.handlers.resources();
  return {.random = s.env.random,
          .data_folder = s.config.folder,
          .sales = s.sales.writer,
          .projection = s.read_model.projection,
          .orders = *s.read_model.orders,
          .readers = shared.readers,
          .accounts = s.accounts.service,
          .erasure = s.erasures.hooks,
          .audit_log = s.accounts.audit_log,
          .abuse = s.abuse.filter,
          .mail = s.notify.mail(),
          .payments = s.payments.counter,
          .ticket_signer = shared.ticket_signer,
          .rail_signer = shared.rail_signer,
          .waiting_rooms = s.waiting_rooms.rooms(),
          .admissions = shared.admissions,
          .watch = s.watch.scheduler,
          .catalogs = s.catalogs.service,
          .drafts = s.drafts.service,
          .records = s.back_office.records,
          .earlier_rates = s.back_office.basis.earlier,
          .reporting = s.back_office.reporting.index,
          .sums = s.back_office.reporting.sums,
          .reports = s.reports,
          .shop = s.back_office.shop,
          .wording = s.back_office.wording,
          .counter = s.back_office.counter,
          .jobs = s.jobs.board(),
          .failures = s.failures,
          .agencies = s.agencies.state()};
}

// The pools are looked up now, because their last jobs run while their modules let go of them.
auto pools_of(server& s) {
  return [&s, &shared = s.handlers.resources(), agencies = s.agencies.state()](
             api::pool_name name, urgency priority, std::move_only_function<void()> work) {
    auto const on = [&](api::worker_pool& pool) { return pool.run(priority, std::move(work)); };
    CHECK(name != api::pool_name::none);
    switch (name) {
      case api::pool_name::none:
        break;
      case api::pool_name::readers:
        return on(shared.readers);
      case api::pool_name::planners:
        return on(shared.planners);
      case api::pool_name::printers:
        return on(shared.printers);
      case api::pool_name::signers:
        return on(shared.signers);
      case api::pool_name::console:
        return on(s.back_office.lookups);
      case api::pool_name::reports:
        return on(s.back_office.reports);
      case api::pool_name::counter:
        return on(s.back_office.counter.pool);
      case api::pool_name::drafts:
        return s.drafts.service.run(std::move(work));
      case api::pool_name::catalog:
        return s.catalogs.service.run(std::move(work));
      case api::pool_name::agency:
        return on(agencies->desk);
      case api::pool_name::agency_exports:
        return on(agencies->scribe);
      case api::pool_name::agency_host:
        return on(agencies->typists);
    }
    return false;
  };
}

void add_passenger_endpoints(api::endpoint_table& table, server& s) {
  namespace v1 = api::v1;
  auto& shared = s.handlers.resources();
  v1::add_after_sale_endpoints(table);
  v1::add_booking_endpoints(table, shared.promo_guesses);
  v1::add_channel_endpoints(table, s.notify.channels());
  v1::add_client_token_endpoints(table);
  v1::add_compensation_endpoints(table, s.compensations.claims);
  v1::add_device_sign_in_endpoints(table);
  v1::add_erasure_endpoints(table);
  v1::add_guest_endpoints(table);
  v1::add_invoice_endpoints(table);
  v1::add_order_endpoints(table, *s.trips.list, *s.trips.feed);
  v1::add_own_account_endpoints(table);
  v1::add_payment_endpoints(table);
  v1::add_passenger_change_endpoints(table);
  v1::add_personal_data_endpoints(table);
  v1::add_phone_sign_in_endpoints(table);
  v1::add_provider_sign_in_endpoints(table, s.sign_in.provider);
  v1::add_realtime_endpoints(table, s.realtime.alerts);
  v1::add_search_endpoints(table);
  v1::add_session_endpoints(table);
  v1::add_sign_up_endpoints(table, shared.keys);
  v1::add_statement_endpoints(table);
  v1::add_ticket_file_endpoints(table);
  v1::add_waiting_room_endpoints(table, s.waiting_rooms.records);
  v1::add_party_endpoints(table, shared.promo_guesses);
  v1::add_waitlist_endpoints(table, shared.promo_guesses);
  v1::add_card_endpoints(table);
  v1::add_voucher_endpoints(table, shared.promo_guesses);
  v1::add_watch_job_endpoints(table, shared.promo_guesses);
}

void add_console_endpoints(api::endpoint_table& table, server& s) {
  namespace console = api::console;
  auto& shared = s.handlers.resources();
  auto const membership_of = [agencies = s.agencies.state()](account_id who) {
    return agencies != nullptr ? agencies->back.now()->where_is(who) : std::nullopt;
  };
  console::add_access_endpoints(table, membership_of);
  console::add_any_order_endpoints(table);
  console::add_audit_log_endpoints(table);
  console::add_balance_endpoints(table);
  console::add_boarding_endpoints(table);
  console::add_party_scan_endpoints(table);
  console::add_driver_assignment_endpoints(table);
  console::add_driver_boarding_endpoints(table);
  console::add_driver_departure_endpoints(table);
  console::add_driver_sale_endpoints(table);
  console::add_driver_ticket_endpoints(table);
  console::add_driver_pass_endpoints(table);
  console::add_catalog_export_endpoints(table);
  console::add_catalog_version_endpoints(table);
  console::add_compensation_endpoints(table, s.compensations.claims);
  console::add_count_correction_endpoints(table);
  console::add_tender_correction_endpoints(table);
  console::add_counter_after_sale_endpoints(table);
  console::add_counter_printing_endpoints(table);
  console::add_counter_sale_endpoints(table);
  console::add_customer_endpoints(table);
  console::add_clock_endpoints(table, s.clock_guard());
  console::add_dashboard_endpoints(table, s.alerts.checks());
  console::add_departure_board_endpoints(table);
  console::add_departure_message_endpoints(table);
  console::add_departure_operation_endpoints(table);
  console::add_unreachable_booking_endpoints(table);
  console::add_passenger_call_endpoints(table);
  console::add_draft_endpoints(table);
  console::add_draft_entity_endpoints(table);
  console::add_email_endpoints(table);
  console::add_fare_matrix_endpoints(table);
  console::add_invitation_endpoints(table);
  console::add_job_endpoints(table, [&s] { s.jobs.wake(); });
  console::add_monitoring_endpoints(table, shared.cluster_status);
  console::add_feature_endpoints(table, shared.cluster_status);
  console::add_order_correction_endpoints(table);
  console::add_order_export_endpoints(table);
  console::add_order_search_endpoints(table);
  console::add_order_timeline_endpoints(table);
  console::add_import_endpoints(table);
  console::add_payout_endpoints(table);
  console::add_price_test_endpoints(table);
  console::add_promo_code_endpoints(table);
  api::books::add_chart_endpoints(table);
  api::books::add_month_endpoints(table);
  console::add_voucher_endpoints(table, shared.promo_guesses);
  console::add_voucher_register_endpoints(table);
  console::add_waiver_endpoints(table);
  console::add_report_endpoints(table);
  console::add_report_schedule_endpoints(table);
  console::add_sale_endpoints(table);
  console::add_settings_endpoints(table);
  console::add_setup_endpoints(table, shared.audit_writer);
  console::add_shift_endpoints(table);
  console::add_staff_security_endpoints(table);
  console::add_tender_endpoints(table);
  console::add_shop_endpoints(table);
  console::add_shop_editing_endpoints(table);
  console::add_wording_endpoints(table);
  console::add_translation_endpoints(table);
  console::add_single_departure_endpoints(table);
  console::add_breakdown_endpoints(table);
  console::add_role_limit_endpoints(table);
}

api::middleware_chain chain_of(server& s, api::worker_pool& audit_writer) {
  auto& shared = s.handlers.resources();
  return {.accounts = s.accounts.service,
          .metrics = s.metrics,
          .shedder = shared.shedder,
          .abuse = s.abuse.filter,
          .audit = {s.accounts.service, s.accounts.audit_log, s.env.time, audit_writer},
          .denials = shared.denials};
}

void add_offsite_metrics(telemetry::metric_list& list,
                         offsite::copy_status const& copy,
                         instant now) {
  list.gauge("chepiao_offsite_lag_seconds",
             "Age of the last moment that the off-site copy can restore; 0 while it is off.",
             copy.is_on ? std::chrono::duration<double>{copy.lag(now)}.count() : 0.0);
  list.counter("chepiao_offsite_uploaded_bytes_total", "Bytes written to the off-site copy.",
               copy.uploaded_bytes);
}

}  // namespace

std::vector<http::route> api_routes(server& s) {
  auto& shared = s.handlers.resources();
  auto table =
      api::endpoint_table{{.node = {s.env.time, s.sales.writer, s.payments.counter},
                           .leader = leader_services_of(s),
                           .current_version = [&s] { return s.handlers.generations.current(); },
                           .enqueue = pools_of(s)}};
  add_passenger_endpoints(table, s);
  add_console_endpoints(table, s);
  auto const backups = [&s] { return s.open_backups(); };
  connections::add_endpoints(table, s.connected, backups);
  connections::add_backup_endpoints(table, s.connected, backups, [&s] { s.jobs.wake(); });
  if (s.agencies.state() != nullptr) api::agencies::add_endpoints(table);
  if (s.agencies.state() != nullptr) api::resellers::add_endpoints(table);
  api::console::add_approval_endpoints(table);
  api::resellers::restrict_to_own_sales(table);
  api::ops::add_static_endpoints(table);
  auto const more_metrics = [&s,
                             of_events = event_metrics(s.events)](telemetry::metric_list& list) {
    of_events(list);
    s.store_sizes.add_metrics(list);
    add_offsite_metrics(list, s.offsite_copy.status(), s.env.time.now());
  };
  api::ops::add_leader_endpoints(table,
                                 {s.metrics, shared.shedder, shared.http_figures, more_metrics});
  api::v1::restrict_guests(table);

  auto routes = std::vector<http::route>{};
  routes.reserve(table.rows.size());
  for (auto& row : table.rows) {
    // Every user can make these entries, and must not be able to fill the staff's queue.
    auto const is_agency_change = row.operation.audit == api::audit_mode::with_summary &&
                                  row.operation.pool == api::pool_name::agency;
    auto const chain =
        chain_of(s, is_agency_change ? s.agencies.state()->desk : shared.audit_writer);
    auto const& operation = row.operation;
    auto& route = routes.emplace_back(chain.build(std::move(row)));
    auto const refusal_of = [&s, has_envelope = operation.has_envelope](refusal_id code) {
      if (!has_envelope) return api::refused(refusal{code});
      auto why = api::cloud::wire_no_of(code);
      auto out =
          api::cloud::written({.code = why.code, .msg = std::move(why.msg)}, s.env.time.now());
      out.status = 503;  // as in a cluster without a leader, so that clients try again
      return out;
    };
    route.handle = api::with_read_only_gate(operation, s.config.facts.read_only, refusal_of,
                                            std::move(route.handle));
  }
  return routes;
}

std::vector<http::route> compat_routes(server& s,
                                       std::vector<http::route> const& api,
                                       api::wire12306::settings settings) {
  auto& shared = s.handlers.resources();
  return s.handlers.generations.add(
      [&s, &shared, api, settings = std::move(settings)](catalog_resources& version) {
        return api::wire12306::routes({.schedule = version.catalog->schedule(),
                                       .prices = version.catalog->prices(),
                                       .rules = version.rules,
                                       .limits = version.catalog->limits,
                                       .quotas = version.catalog->quotas.get(),
                                       .plan = version.plan,
                                       .sales = s.sales.writer,
                                       .accounts = s.accounts.service,
                                       .abuse = s.abuse.filter,
                                       .searches = version.searches,
                                       .readers = shared.readers,
                                       .time = s.env.time,
                                       .random = s.env.random},
                                      chain_of(s, shared.audit_writer), api, settings);
      });
}

}  // namespace chepiao::app
