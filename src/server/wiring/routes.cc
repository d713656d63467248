#include "server/wiring/routes.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "agency/service/cloud.h"
#include "back_office/records/risk_exemptions.h"
#include "server/agency/farewell.h"
#include "server/agency/member_removal.h"
#include "server/agency/routes.h"
#include "server/agency/top_up_routes.h"
#include "server/console/access_routes.h"
#include "server/console/catalog/draft_routes.h"
#include "server/console/catalog/export_routes.h"
#include "server/console/catalog/single_departure_routes.h"
#include "server/console/catalog/version_routes.h"
#include "server/console/cluster_routes.h"
#include "server/console/counter/counter_routes.h"
#include "server/console/customers/customer_routes.h"
#include "server/console/customers/setup_routes.h"
#include "server/console/dashboard/dashboard_routes.h"
#include "server/console/departure_routes.h"
#include "server/console/departures/board_routes.h"
#include "server/console/failure_routes.h"
#include "server/console/finance_routes.h"
#include "server/console/operations_routes.h"
#include "server/console/order_routes.h"
#include "server/console/orders/order_console_routes.h"
#include "server/console/pricing/pricing_routes.h"
#include "server/console/promo_routes.h"
#include "server/console/reports/report_routes.h"
#include "server/console/sales.h"
#include "server/console/settings_routes.h"
#include "server/console/shop/shop_routes.h"
#include "server/middleware/middleware_chain.h"
#include "server/ops/ops_endpoints.h"
#include "server/storage/catalogue.h"
#include "server/v1/account_routes.h"
#include "server/v1/after_sale_routes.h"
#include "server/v1/document_routes.h"
#include "server/v1/guest_routes.h"
#include "server/v1/metadata_routes.h"
#include "server/v1/notification_channels.h"
#include "server/v1/order_routes.h"
#include "server/v1/payment_routes.h"
#include "server/v1/personal_data_routes.h"
#include "server/v1/realtime_routes.h"
#include "server/v1/sales.h"
#include "server/v1/search_routes.h"
#include "server/v1/session_routes.h"
#include "server/v1/terms_routes.h"
#include "server/v1/trip_routes.h"
#include "server/v1/watch_jobs.h"
#include "server/wiring/event_metrics.h"
#include "server/wiring/server.h"

namespace chepiao::app {
namespace {

namespace admin = api::admin;
namespace v1 = api::v1;
using api::route_table;

void append(route_table& table, route_table rows) {
  std::ranges::move(rows, std::back_inserter(table));
}

v1::order_teller order_renderer(server& s, catalog_resources const& version) {
  return {api::order_text{version.catalog->schedule(), version.names, s.accounts.service},
          s.handlers.resources().readers};
}

v1::past_orders order_history(server& s, api::worker_pool& pool) {
  return {s.sales.writer, s.read_model.projection, *s.read_model.orders, pool};
}

v1::get_personal_data personal_data_export(server& s, catalog_resources const& version) {
  return {s.accounts.service, order_history(s, s.handlers.resources().readers),
          order_renderer(s, version).text, s.watch.scheduler};
}

v1::erase_account account_erasure(server& s, catalog_resources const& version) {
  auto const begin = std::bind_front(&erasure_module::begin, &s.erasures);
  auto const erase_agency_data = [all = s.agencies.state()](account_id who, api::reply_to reply) {
    return all != nullptr ? api::cloud::with_farewell(*all, who, std::move(reply))
                          : std::move(reply);
  };
  return {.schedule = version.catalog->schedule(),
          .people = s.accounts.service,
          .past = order_history(s, s.handlers.resources().readers),
          .time = s.env.time,
          .letters = s.notify.mail(),
          .watch = s.watch.scheduler,
          .hooks = {.before = begin, .around = erase_agency_data}};
}

void add_v1_rows(route_table& table, server& s, catalog_resources& version) {
  auto const& schedule = version.catalog->schedule();
  auto& accounts = s.accounts.service;
  auto& sales = s.sales.writer;
  auto& rooms = s.waiting_rooms.rooms();
  auto& shared = s.handlers.resources();
  auto const renderer = order_renderer(s, version);
  auto const history = order_history(s, shared.readers);
  auto const print_history = order_history(s, shared.printers);
  auto const& prices = version.catalog->prices();
  auto const& limits = version.catalog->limits;
  auto const* const quotas = version.catalog->quotas.get();
  auto const admission = api::doorkeeper{schedule, rooms, shared.admissions, s.env.time};
  auto const documents = api::ticket_papers{schedule, accounts, shared.ticket_signer,
                                            shared.rail_signer, version.facts.operator_name};

  append(table, v1::metadata_routes({.schedule = schedule,
                                     .prices = prices,
                                     .limits = limits,
                                     .facts = version.facts,
                                     .names = version.names,
                                     .payments = s.payments.counter,
                                     .time = s.env.time}));
  append(table, v1::search_routes({.schedule = schedule,
                                   .prices = prices,
                                   .limits = limits,
                                   .quotas = quotas,
                                   .names = version.names,
                                   .plan = version.plan,
                                   .sales = sales,
                                   .searches = version.searches,
                                   .live = version.live,
                                   .readers = shared.readers,
                                   .planners = shared.planners,
                                   .time = s.env.time}));
  append(table, v1::terms_routes(version.catalog->content, s.env.time));
  append(table, v1::realtime_routes({schedule, limits, sales.seats(), s.realtime.alerts,
                                     shared.readers, s.env.time}));
  append(table, v1::session_routes({.schedule = schedule,
                                    .accounts = accounts,
                                    .keys = shared.keys,
                                    .abuse = s.abuse.filter,
                                    .provider = s.sign_in.provider(),
                                    .readers = shared.readers}));
  append(table, v1::channel_routes(accounts, s.notify.channels(), shared.readers));
  append(table, v1::personal_data_routes({.accounts = accounts,
                                          .data_export = personal_data_export(s, version),
                                          .erasure = account_erasure(s, version),
                                          .readers = shared.readers,
                                          .documents = limits.identity_documents}));
  append(table, v1::account_routes(version.facts.operator_name, accounts, shared.readers));
  append(table, v1::waiting_room_routes({.schedule = schedule,
                                         .accounts = accounts,
                                         .rooms = rooms,
                                         .room_records = s.waiting_rooms.records,
                                         .admissions = shared.admissions,
                                         .readers = shared.readers,
                                         .time = s.env.time}));
  append(table, v1::watch_routes({.schedule = schedule,
                                  .limits = limits,
                                  .plan = version.plan,
                                  .accounts = accounts,
                                  .watch = s.watch.scheduler,
                                  .readers = shared.readers,
                                  .planners = shared.planners,
                                  .history = history,
                                  .time = s.env.time}));
  append(table, v1::trip_routes({accounts, *s.trips.list, *s.trips.feed, history, s.env.time},
                                renderer.text));
  append(table, v1::document_routes({.schedule = schedule,
                                     .invoicing = version.invoicing,
                                     .accounts = accounts,
                                     .sales = sales,
                                     .ticket_signer = shared.ticket_signer,
                                     .rail_signer = shared.rail_signer,
                                     .documents = documents,
                                     .history = history,
                                     .print_history = print_history,
                                     .time = s.env.time}));
  append(table, v1::after_sale_routes({.schedule = schedule,
                                       .limits = limits,
                                       .accounts = accounts,
                                       .sales = sales,
                                       .admission = admission,
                                       .renderer = renderer,
                                       .history = history,
                                       .time = s.env.time,
                                       .random = s.env.random}));
  append(table, v1::payment_routes({.schedule = schedule,
                                    .accounts = accounts,
                                    .sales = sales,
                                    .payments = s.payments.counter,
                                    .renderer = renderer,
                                    .history = history,
                                    .signers = shared.signers}));
  append(table, v1::order_routes({.schedule = schedule,
                                  .limits = limits,
                                  .names = version.names,
                                  .accounts = accounts,
                                  .sales = sales,
                                  .admission = admission,
                                  .renderer = renderer,
                                  .history = history,
                                  .time = s.env.time,
                                  .random = s.env.random,
                                  .guesses = shared.promo_guesses}));
}

void add_admin_rows(route_table& table, server& s, catalog_resources& version) {
  auto const& schedule = version.catalog->schedule();
  auto& accounts = s.accounts.service;
  auto& sales = s.sales.writer;
  auto& rooms = s.waiting_rooms.rooms();
  auto& shared = s.handlers.resources();
  auto const renderer = order_renderer(s, version);
  auto const history = order_history(s, shared.readers);

  append(table, admin::departure_routes({.schedule = schedule,
                                         .names = version.names,
                                         .accounts = accounts,
                                         .sales = sales,
                                         .ticket_signer = shared.ticket_signer,
                                         .rail_signer = shared.rail_signer,
                                         .history = history,
                                         .readers = shared.readers}));
  append(table, admin::order_routes(accounts, sales, renderer, history));
  append(table, admin::order_console_routes(
                    {.text = renderer.text,
                     .documents = {schedule, accounts, shared.ticket_signer, shared.rail_signer,
                                   version.facts.operator_name},
                     .history = order_history(s, s.back_office.lookups),
                     .reporting = s.back_office.reporting,
                     .records = s.back_office.records,
                     .mail = s.notify.mail(),
                     .recipients = std::bind_front(&notify_module::recipients, &s.notify),
                     .time = s.env.time,
                     .random = s.env.random}));
  append(table, admin::finance_routes({.schedule = schedule,
                                       .accounts = accounts,
                                       .sales = sales,
                                       .payments = s.payments.counter,
                                       .history = history,
                                       .readers = shared.readers,
                                       .signers = shared.signers}));
  auto const store_exemption = [&s](account_id who, instant until) {
    store_risk_exemption(s.back_office.records, {who, until}, s.env.time.now());
  };
  append(table, admin::operations_routes({.schedule = schedule,
                                          .accounts = accounts,
                                          .abuse = s.abuse.filter,
                                          .store_exemption = store_exemption,
                                          .audit_log = s.accounts.audit_log,
                                          .mail = s.notify.mail(),
                                          .jobs = s.jobs.board(),
                                          .wake_jobs = [&jobs = s.jobs] { jobs.wake(); },
                                          .readers = shared.readers,
                                          .time = s.env.time}));
  append(table, admin::customer_routes({.schedule = schedule,
                                        .accounts = accounts,
                                        .data_export = personal_data_export(s, version),
                                        .erasure = account_erasure(s, version),
                                        .lookups = s.back_office.lookups,
                                        .exports = s.back_office.reports,
                                        .scratch_folder = s.env.config.folder / kScratchFolder}));
  if (auto* const agencies = s.agencies.state()) {
    auto const erasure = account_erasure(s, version);
    append(table,
           api::member_removal_routes(
               *agencies, {.check = std::bind_front(&v1::erase_account::check_orders, erasure),
                           .erase = std::bind_front(&v1::erase_account::erase, erasure)}));
  }
  append(table, api::counter::counter_routes(
                    {.schedule = schedule,
                     .limits = version.catalog->limits,
                     .accounts = accounts,
                     .sales = sales,
                     .services = s.back_office.counter,
                     .admission = {schedule, rooms, shared.admissions, s.env.time},
                     .renderer = renderer.text,
                     .documents = {schedule, accounts, shared.ticket_signer, shared.rail_signer,
                                   version.facts.operator_name},
                     .history = history,
                     .printers = shared.printers,
                     .time = s.env.time,
                     .random = s.env.random}));
  append(table, admin::board_routes({.schedule = schedule,
                                     .quotas = version.catalog->quotas.get(),
                                     .accounts = accounts,
                                     .audit_log = s.accounts.audit_log,
                                     .reporting = s.back_office.reporting,
                                     .lookups = s.back_office.lookups,
                                     .printers = s.back_office.reports,
                                     .time = s.env.time,
                                     .scratch_folder = s.env.config.folder / kScratchFolder},
                                    history));
  append(table, admin::dashboard_routes({.catalog = *version.catalog,
                                         .accounts = accounts,
                                         .audit_log = s.accounts.audit_log,
                                         .sales = sales,
                                         .projection = s.read_model.projection,
                                         .reporting = s.back_office.reporting,
                                         .payments = s.payments.counter,
                                         .mail = s.notify.mail(),
                                         .failures = s.failures,
                                         .jobs = s.jobs.board(),
                                         .data_folder = s.config.folder,
                                         .pool = s.back_office.lookups,
                                         .time = s.env.time}));
  append(table, admin::promo_routes({schedule, sales, s.back_office.lookups, s.env.time}));
  append(table, admin::failure_routes(schedule, s.failures));
  append(table,
         admin::access_routes(
             schedule, accounts, shared.readers, [agencies = s.agencies.state()](account_id who) {
               return agencies != nullptr ? agencies->back.now()->where_is(who) : std::nullopt;
             }));
  append(table, admin::sale_routes(schedule, sales, rooms, s.env.time));
}

// Rows that are built again for each catalog version, so their handlers may refer to it.
route_table versioned_rows(server& s, catalog_resources& version) {
  auto table = route_table{};
  add_v1_rows(table, s, version);
  auto const guests = v1::guest_scope{version.catalog->limits, s.accounts.service,
                                      order_history(s, s.handlers.resources().readers),
                                      s.notify.mail(), s.env.time};
  guests.restrict(table);
  append(table, v1::guest_routes({guests, s.abuse.filter, order_renderer(s, version).text}));
  add_admin_rows(table, s, version);
  return table;
}

// Rows that are built once. Their handlers take the current catalog when they need one, so long
// polls and WebSockets keep no old version alive.
route_table lasting_rows(server& s) {
  auto& shared = s.handlers.resources();
  auto table = route_table{};
  if (auto* const agencies = s.agencies.state()) {
    append(table, api::agency_routes(*agencies));
    append(table, api::signed_agency_routes(*agencies));
    append(table, api::top_up_routes(*agencies, s.payments.counter));
  }
  append(table, admin::setup_routes(
                    {s.accounts.service, s.accounts.audit_log, shared.audit_writer, s.env.time}));
  append(table, admin::cluster_routes(shared.cluster_status));
  append(table, admin::draft_routes(s.drafts.service, s.accounts.service));
  append(table, admin::single_departure_routes(s.catalogs.service, s.accounts.service, s.env.time));
  append(table, admin::pricing_routes(s.drafts.service, s.env.time));
  append(table, admin::settings_routes({s.drafts.service, s.catalog, s.back_office.records,
                                        s.accounts.service, s.env.time}));
  append(table, api::shop_routes(s.back_office.shop, s.catalog));
  append(table, api::shop_admin_routes(s.back_office.shop, s.env.time, s.back_office.lookups));
  append(table, admin::report_routes(
                    {s.reports, s.catalog, s.accounts.service, s.env.time, s.back_office.reports}));
  append(table, admin::version_routes(s.catalogs.service, s.accounts.service, s.env.time));
  append(table, admin::export_routes(s.catalogs.service, s.catalog, s.env.config.site, s.env.time));
  append(table, api::ops::ops_routes(
                    {s.sales.writer, s.read_model.projection, s.accounts.service, s.metrics,
                     shared.readers, s.env.time, shared.shedder, s.waiting_rooms.rooms(),
                     shared.http_figures, s.notify.mail(), s.agencies.state(), s.failures,
                     s.catalog, s.back_office.reporting, s.jobs.board(), event_metrics(s.events)}));
  return table;
}

api::middleware_chain chain_of(server& s) {
  auto& shared = s.handlers.resources();
  return {.accounts = s.accounts.service,
          .metrics = s.metrics,
          .shedder = shared.shedder,
          .abuse = s.abuse.filter,
          .audit = {s.accounts.service, s.accounts.audit_log, s.env.time, shared.audit_writer},
          .denials = shared.denials};
}

}  // namespace

route_table api_route_table(server& s) {
  auto table = versioned_rows(s, *s.handlers.generations.current());
  append(table, lasting_rows(s));
  return table;
}

std::vector<http::route> api_routes(server& s) {
  auto const chain = chain_of(s);
  auto routes = s.handlers.generations.add([&s, chain](catalog_resources& version) {
    auto built = std::vector<http::route>{};
    for (auto& row : versioned_rows(s, version)) {
      built.push_back(chain.build_without_metrics(std::move(row)));
    }
    return built;
  });
  for (auto& each : routes) {  // outside the generations, so that the counts outlast them
    each = s.metrics.wrap(std::move(each));
  }
  for (auto& row : lasting_rows(s)) {
    routes.push_back(chain.build(std::move(row)));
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
                                      chain_of(s), api, settings);
      });
}

}  // namespace chepiao::app
