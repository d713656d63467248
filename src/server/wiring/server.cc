#include "server/wiring/server.h"

#include <cstdlib>
#include <initializer_list>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <spdlog/spdlog.h>

#include "back_office/records/risk_exemptions.h"
#include "back_office/reports/dashboard_sums.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/journal/backup.h"
#include "platform/journal/open_journal.h"
#include "platform/text/hex.h"
#include "server/agency/top_up_payments.h"
#include "server/common/connection_refusals.h"
#include "server/jobs/archive_job.h"
#include "server/jobs/daily_jobs.h"
#include "server/jobs/forecast_job.h"
#include "server/jobs/table_rewrite_job.h"
#include "server/storage/archive_check.h"
#include "server/storage/backup_history.h"
#include "server/storage/catalogue.h"
#include "server/storage/data_folder.h"
#include "server/storage/database_copy.h"
#include "server/storage/partial_backup.h"
#include "server/storage/restore_record.h"
#include "server/storage/store_check.h"
#include "server/storage/store_copy.h"
#include "server/v1/credit_note_job.h"
#include "server/wiring/health_checks.h"
#include "server/wiring/retention_steps.h"

namespace chepiao::app {
namespace {

using module_list = std::initializer_list<server_module*>;

void log_clock_jump(milliseconds ahead) {
  spdlog::error(
      "the system clock was changed and is now {} ms {} the elapsed time. Sales keep to the "
      "elapsed time; correct the clock, or confirm it on the dashboard",
      std::abs(ahead.count()), ahead.count() < 0 ? "behind" : "ahead of");
}

std::optional<outbound::sending_block> block_if_rehearsal(server_config const& config) {
  if (!config.is_rehearsal) {
    return std::nullopt;
  }
  spdlog::warn("{}", kRehearsalNotice);
  return std::optional<outbound::sending_block>{std::in_place};
}

template <typename Interface, typename Real>
Interface& override_or(Interface* replacement, Real& real) {
  return replacement != nullptr ? *replacement : real;
}

std::unique_ptr<journal::archived_log> open_journal(module_environment const& env) {
  env.files.create_folders(env.config.folder / "snapshots");
  if (env.overrides.journal_log != nullptr) {
    return nullptr;
  }
  return journal::open_journal(env.config.folder);
}

}  // namespace

server::server(server_config settings, server_overrides overrides)
    : rehearsal_block_{block_if_rehearsal(settings)},
      overrides_{std::move(overrides)},
      files_{settings.folder},
      time_{wall_clock_, stopwatch_, log_clock_jump},
      files{settings.folder},
      catalog{std::move(settings.catalog)},
      config{with_own_facts(std::move(settings))},
      env{config,
          overrides_,
          catalog,
          files_,
          override_or(overrides_.time, time_),
          override_or(overrides_.random, random_)},
      own_journal_{open_journal(env)},
      journal_{own_journal_ ? *own_journal_ : *overrides_.journal_log},
      accounts{env},
      external_client{
          {.rules = {.ports = config.callback_ports, .networks = config.callback_networks},
           .trusted = config.arguments.trusted}},
      trusted_client{{.rules = {.anywhere = true}, .trusted = config.arguments.trusted}},
      console_client{
          {.rules = outbound::administrator_rules(), .trusted = config.arguments.trusted}},
      notify{env, accounts.service, trusted_client.dialer,
             override_or(overrides_.external_calls, external_client.dialer), failures},
      sales{env, journal_},
      events{env, sales.writer, trusted_client.dialer},
      read_model{env, journal_.end().seq},
      back_office{env, journal_, sales.writer, accounts.service},
      reports{back_office.reporting.sums,
              back_office.reporting.index,
              back_office.records,
              accounts.service,
              catalog,
              notify.mail(),
              env.time,
              env.random,
              config.folder / kScratchFolder},
      catalogs{env, sales.writer},
      drafts{env, catalogs.service},
      abuse{env, accounts.service, sales.writer},
      watch{env, sales.writer, read_model, accounts.service, notify},
      payments{env, {sales.writer, read_model.projection, *read_model.orders}, failures},
      order_notices{env,
                    journal_.end().seq,
                    sales.writer,
                    read_model,
                    accounts.service,
                    back_office.shop,
                    back_office.basis.earlier,
                    watch.records,
                    payments.counter,
                    notify},
      sign_in{env, accounts.service, override_or(overrides_.sign_on_calls, trusted_client.dialer),
              failures},
      connected{{.with = {config, catalog, env.time, env.random,
                          can_copy_off_site() ? &offsite_copy : nullptr},
                 .store = {back_office.records, back_office.note_cipher},
                 .client = console_client.dialer,
                 .failures = failures,
                 .payments = payments.counter,
                 .sign_on = sign_in.provider,
                 .use_mail = std::bind_front(&post_office::use_mail, &notify.post),
                 .use_sms = std::bind_front(&outbound::outbox::set_sms, &notify.post.box()),
                 .wake_jobs = [this] { jobs.wake(); }}},
      agencies{env,           sales.writer,
               read_model,    accounts,
               notify.mail(), override_or(overrides_.external_calls, external_client.dialer)},
      waiting_rooms{env, sales.writer, accounts.service},
      realtime{env,     sales.writer, drafts.service, trusted_client.dialer, external_client.dialer,
               failures},
      jobs{env, [this] { return list_daily_jobs(); }},
      handlers{env, sales.writer, read_model.feed, accounts.service},
      alerts{env,
             accounts.service,
             notify.post,
             connected.heartbeat_url,
             console_client.dialer,
             [this] { return health_checks(*this); }} {
  try {
    start();
  } catch (...) {  // the modules' threads call each other, so they must stop in order
    stop();
    throw;
  }
}

bool server::can_copy_off_site() const {
  return own_journal_ && !postgres::find_mount(config.folder) && !config.is_rehearsal;
}

bool server::has_revenue() {
  return !config.is_rehearsal && !is_staging(config.arguments) &&
         back_office.reporting.sums.read(reports::has_revenue);
}

void server::set_standby(bool is_on_standby) {
  if (is_on_standby_ && !is_on_standby) {  // a take-over may have made the folder a restored one
    auto const record = read_restore_record(config.folder).value_or(restore_record{});
    accounts.service.invoices().note_restore(record.restored_at);
  }
  is_on_standby_ = is_on_standby;
}

server_config server::with_own_facts(server_config settings) {
  settings.facts.read_only = [this] { return read_only(); };
  settings.facts.has_missing_sales = [this] { return offsite_copy.has_missing_sales(); };
  return settings;
}

std::optional<refusal_id> server::read_only() const {
  if (is_on_standby_) return refusal_code::server_replaced;
  if (files.current() == folder_watch::state::incomplete) return refusal_code::data_files_lost;
  return std::nullopt;
}

server::~server() {
  stop();
}

// The journal's listeners are added first, because starting the pipeline replays to them. All later
// modules submit commands or wait for the replay.
void server::start() {
  sales.writer.suspend_while([this]() -> std::optional<refusal_id> {
    if (read_only()) return refusal_code::stopping;  // which every channel knows
    if (files.current() == folder_watch::state::full) return refusal_code::storage_full;
    return std::nullopt;
  });
  auto const projected = read_model.orders->applied_seq();
  auto const journal_end = journal_.end().seq;
  sales.writer.add_listener(read_model.projection, projected);
  sales.writer.add_listener(read_model.feed, projected);
  sales.writer.add_listener(abuse.filter, journal_end);
  sales.writer.add_listener(order_notices.writer, order_notices.resumes_after);
  sales.writer.add_listener(watch.scheduler, journal_end);
  for (auto* const each : module_list{&accounts, &external_client, &trusted_client, &notify,
                                      &read_model, &abuse, &sales, &back_office}) {
    each->start();
  }
  if (can_copy_off_site()) {
    // Sums that cannot catch up in time are those of a shop with many sales.
    offsite_source_.has_revenue = [this] {
      return !back_office.reporting.sums.catch_up() || has_revenue();
    };
    offsite_copy.check_folder();
  }
  for (auto* const each : module_list{&catalogs, &watch, &order_notices, &sign_in, &agencies}) {
    each->start();
  }
  order_notices.agencies = agencies.state();
  for (auto const& each : risk_exemptions_in_force(back_office.records, env.time.now())) {
    abuse.filter.watch().excuse(each.account, each.until, env.time.now());
  }
  space_reserve.start();
  erasures.start();
  compensations.start();
  reminders.start();
  trips.start();
  payments.use_top_ups(api::top_up_payments(agencies.state()));
  payments.start();
  connected.start(payments.office());
  for (auto* const each :
       module_list{&jobs, &waiting_rooms, &realtime, &handlers, &drafts, &events, &store_sizes}) {
    each->start();
  }
  offsite_source_.journals["journal.db"] = own_journal_.get();
  if (auto* const service = agencies.service()) {
    offsite_source_.journals["agency/journal.db"] = &service->task_journal();
  }
  if (own_journal_ && !postgres::find_mount(config.folder)) files.start();
  offsite_source_.has_lost_files = [this] { return !files.lost_files().empty(); };
  offsite_copy.start();
  clock_check_.start();
  alerts.start();
}

// A module stops after those that call it. That is not the reverse of the start order: callbacks of
// `accounts` submit commands to `sales`, and the last replies of `sales` still use `handlers`,
// `agencies` and the read model.
void server::stop() {
  alerts.stop();
  clock_check_.stop();
  connected.stop();
  events.stop();
  erasures.stop();
  reminders.stop();
  compensations.stop();
  store_sizes.stop();
  space_reserve.stop();
  for (auto* const each : module_list{&catalogs, &drafts, &realtime, &payments, &jobs, &back_office,
                                      &watch, &abuse, &waiting_rooms, &agencies, &sign_in,
                                      &accounts, &sales, &order_notices, &notify, &handlers}) {
    each->stop();
  }
  trips.stop();
  offsite_copy.stop();
  agencies.close();
  for (auto* const each :
       module_list{&external_client, &read_model, &trusted_client, &console_client}) {
    each->stop();
  }
}

// The sales journal comes first, so that everybody whom it names is in the later copy of the
// accounts.
void server::copy_to(std::filesystem::path const& folder, std::filesystem::path const& earlier) {
  if (!own_journal_) {
    throw std::runtime_error{"this journal has no files to copy"};
  }
  create_private_folder(folder);
  copy_databases(config.folder, folder, backup_phase::before_journal);
  journal::copy_journal(*own_journal_, folder, own_journal_->end().seq, earlier);
  for (auto* const each : module_list{&accounts, &waiting_rooms, &watch}) {
    each->backup(folder);
  }
  if (auto* const service = agencies.service()) {
    service->backup_to(folder, earlier);
  }
  copy_databases(config.folder, folder, backup_phase::after_journal);
  copy_plain_files(config.folder, folder);
  journal::verify_copy(folder);
  if (agencies.service() != nullptr) {
    journal::verify_copy(folder / "agency");
  }
  require_sound_copy(folder, config.folder);
}

// The copy is made beside the target and renamed once it is complete and verified.
void server::backup_to(std::filesystem::path const& given, std::filesystem::path const& earlier) {
  auto target = std::filesystem::weakly_canonical(given);
  if (!target.has_filename()) {  // a trailing slash
    target = target.parent_path();
  }
  if (std::filesystem::exists(target) && !std::filesystem::is_empty(target)) {
    throw std::runtime_error{target.string() + " is not empty"};
  }
  if (auto const mount = postgres::find_mount(config.folder)) {
    back_up_database({mount->where, config.folder / "identity.key", config.arguments.archive},
                     target, earlier);
    return;
  }
  auto const absent = absent_stores(config.folder);
  auto const partial = clear_partial_backup(target);
  try {
    copy_to(partial, earlier);
    std::filesystem::remove(target);
    std::filesystem::rename(partial, target);
  } catch (...) {  // usually a full disk, which the partial copy would keep full
    auto ignored = std::error_code{};
    std::filesystem::remove_all(partial, ignored);
    if (!absent.empty()) {
      throw incomplete_folder{config.folder, absent};
    }
    throw;
  }
  if (!absent.empty()) {  // the copy came from the open file, and may be the last one
    throw std::runtime_error{describe(config.folder, absent) + "\nThe backup in " +
                             target.string() + " is complete: restore it (该备份完整，请用它恢复)"};
  }
  require_segments(target, kIncompleteBackup);
}

bool server::is_own_backup(std::filesystem::path const& backup) const {
  auto* const service = agencies.service();
  return own_journal_ && is_earlier_state(backup, *own_journal_) &&
         (service == nullptr || is_earlier_state(backup / "agency", service->task_journal()));
}

backup_repository server::open_backups() {
  auto const plan = connected.backups.get();
  return {plan.folder,
          {.id = to_hex(accounts.service.keys().at_start().fingerprint),
           .data_folder = config.folder,
           .data_files = env.files,
           .is_own = [this](auto const& backup) { return is_own_backup(backup); }},
          {.kept = {plan.days_kept, plan.weeks_kept, plan.months_kept},
           .day_of = [version = catalog.current(), start = plan.daily_at.value_or(seconds{})](
                         instant at) { return version->schedule().today(at - start); }}};
}

// A node's own folder would not do: other nodes could not read what it had pruned.
std::function<std::string()> server::archive_job() {
  if (!own_journal_ || (postgres::find_mount(config.folder) && config.arguments.archive.empty())) {
    return {};
  }
  return [this] {
    auto* const service = agencies.service();
    return archive_journals({.data_folder = config.folder,
                             .sales = *own_journal_,
                             .agencies = service != nullptr ? &service->task_journal() : nullptr,
                             .now = env.time.now(),
                             .base_days = config.arguments.archive_base_days,
                             .stop = jobs.stopping()});
  };
}

std::vector<job> server::list_daily_jobs() {
  return daily_jobs(
      {.catalog = catalog,
       .time = env.time,
       .backups = connected.backups,
       .back_up = [this](auto const& target, auto const& earlier) { backup_to(target, earlier); },
       .open_backups = [this] { return open_backups(); },
       .data_folder = config.folder,
       .installed_at = own_journal_ && own_journal_->before_table().seq == 0
                           ? journal_.find(1).value().at
                           : instant{},
       .checkpoint = [this] { return accounts.audit_log.checkpoint(); },
       .tidy_agencies =
           [service = agencies.service()] { return service != nullptr ? service->tidy() : ""; },
       .delete_expired = retention_work(*this),
       .refresh_forecasts =
           [this] {
             return refresh_forecasts(catalogs.service, *catalog.current(), config.folder,
                                      env.time.now());
           },
       .mail_reports = [this] { return reports.mailer.send_due(); },
       .issue_credit_notes =
           [this] {
             auto const version = catalog.current();
             return api::v1::issue_credit_notes(
                 {accounts.service.invoices(), invoice_terms_of(version->content),
                  version->schedule(), back_office.basis.earlier, env.time.now()},
                 *read_model.orders, jobs.stopping());
           },
       .check_bills = payments.bill_checker(*read_model.orders),
       .has_providers = [this] { return payments.office().providers() != payment::providers{}; },
       .review_delays = [this] { return compensations.review.run(jobs.stopping()); },
       .rewrite_tables = table_rewrite_job(config.folder, jobs.stopping()),
       .archive = archive_job()});
}

}  // namespace chepiao::app
