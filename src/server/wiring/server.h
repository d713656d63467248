#pragma once

#include <atomic>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "back_office/reports/report_service.h"
#include "platform/base/guarded_clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/http_client/sending_block.h"
#include "platform/journal/archived_log.h"
#include "server/connections/service.h"
#include "server/middleware/request_metrics.h"
#include "server/storage/backup_repository.h"
#include "server/storage/file_mirror.h"
#include "server/storage/folder_watch.h"
#include "server/wiring/agency_module.h"
#include "server/wiring/alerts_module.h"
#include "server/wiring/api_module.h"
#include "server/wiring/back_office_module.h"
#include "server/wiring/catalog_module.h"
#include "server/wiring/clock_check.h"
#include "server/wiring/compensation_module.h"
#include "server/wiring/country_in_force.h"
#include "server/wiring/drafts_module.h"
#include "server/wiring/erasure_module.h"
#include "server/wiring/events_module.h"
#include "server/wiring/identity_modules.h"
#include "server/wiring/notify_module.h"
#include "server/wiring/platform_modules.h"
#include "server/wiring/realtime_module.h"
#include "server/wiring/reminder_module.h"
#include "server/wiring/retail_modules.h"
#include "server/wiring/sales_modules.h"
#include "server/wiring/server_module.h"
#include "server/wiring/space_reserve_module.h"
#include "server/wiring/store_sizes_module.h"
#include "server/wiring/trips_module.h"

namespace chepiao::app {

// Everything behind the HTTP listeners: the modules, and the order in which they open, start, stop
// and are backed up. For the wiring and for tests; handlers never see it.
class server {
 public:
  // Recovers and starts. Throws what the modules throw.
  explicit server(server_config, server_overrides = {});
  ~server();  // stop()
  server(server const&) = delete;
  server& operator=(server const&) = delete;

  // Decides and flushes what is queued, and folds it into the read models. Call it after the HTTP
  // listeners have stopped. A second call does nothing.
  void stop();

  journal::log& sales_journal() const { return journal_; }  // to read, from any thread

  // Copies the data folder consistently into an empty or new one while the server runs.
  // It shares archive files with the backup `earlier`, if there is one.
  void backup_to(std::filesystem::path const& target, std::filesystem::path const& earlier = {});
  // Whether this server's journals hold all that those of the backup do.
  bool is_own_backup(std::filesystem::path const&) const;
  // The folder of backups that is in force now.
  backup_repository open_backups();

  guarded_clock& clock_guard() { return time_; }
  bool has_revenue();  // in real money

 private:
  void start();
  bool can_copy_off_site() const;
  void set_standby(bool);
  server_config with_own_facts(server_config);
  std::optional<refusal_id> read_only() const;
  void copy_to(std::filesystem::path const& folder, std::filesystem::path const& earlier);
  std::function<std::string()> archive_job();
  std::vector<job> list_daily_jobs();

  std::optional<outbound::sending_block> const rehearsal_block_;  // outlives every sender
  server_overrides const overrides_;
  mirrored_io files_;
  system_clock wall_clock_;
  system_stopwatch stopwatch_;
  guarded_clock time_;
  system_rng random_;
  std::atomic<bool> is_on_standby_ = false;

 public:
  folder_watch files;  // a cluster's node does not start it
  live_catalog catalog;
  country_in_force const country{catalog};
  server_config const config;
  module_environment const env;
  // Outlives the modules: a reply that one of them still holds is counted when it ends.
  api::request_metrics metrics;
  service_failures failures{env.time};

 private:
  // Opened first: its lock keeps a second server away from the other files.
  std::unique_ptr<journal::archived_log> const own_journal_;  // null if overridden
  journal::log& journal_;
  offsite::source offsite_source_{config.folder};
  clock_check clock_check_{env, time_, journal_.end()};

 public:
  // Opened in this order, destroyed in reverse. Each uses only those above it.
  accounts_module accounts;
  client_module external_client;  // to addresses that users gave: never an internal one
  client_module trusted_client;   // to addresses that the operator gave
  client_module console_client;   // to addresses that an administrator entered in the console
  notify_module notify;
  sales_module sales;
  events_module events;
  read_model_module read_model;
  back_office_module back_office;
  reports::report_service reports;
  catalog_module catalogs;
  drafts_module drafts;
  abuse_module abuse;
  watch_module watch;
  trips_module trips{env, sales.writer, journal_.end().seq, read_model, watch.records};
  payments_module payments;
  order_notices_module order_notices;
  sign_in_module sign_in;
  offsite::service offsite_copy{offsite_source_, console_client.dialer, env.time,
                                [this](bool is_on_standby) { set_standby(is_on_standby); }};
  connections::service connected;
  agency_module agencies;
  erasure_module erasures{env,           accounts.service, back_office,  watch.scheduler,
                          notify.mail(), agencies,         sales.writer, read_model};
  compensation_module compensations{env,    sales.writer, read_model, back_office, accounts.service,
                                    notify, agencies};
  reminder_module reminders{env, read_model, back_office, accounts.service, notify};
  waiting_rooms_module waiting_rooms;
  realtime_module realtime;
  jobs_module jobs;
  store_sizes_module store_sizes{env};
  space_reserve_module space_reserve{env};
  api_module handlers;
  alerts_module alerts;
};

}  // namespace chepiao::app
