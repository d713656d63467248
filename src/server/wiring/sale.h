#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "identity/accounts/identity.h"
#include "identity/oidc/sign_on.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/base/steady_wall_clock.h"
#include "platform/http_client/dialer.h"
#include "platform/http_client/resolver.h"
#include "platform/journal/sqlite_log.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/job_board.h"
#include "retail/order_notices/order_letters.h"
#include "retail/payment/payment_office.h"
#include "retail/waiting_room/waiting_hall.h"
#include "retail/watch/watch_records.h"
#include "retail/watch/watchman.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/live_feed.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"
#include "server/agency/agencies.h"
#include "server/context/context.h"
#include "server/middleware/warden.h"
#include "server/wiring/catalogue.h"
#include "server/wiring/commands.h"
#include "server/wiring/operations.h"
#include "server/wiring/post_office.h"

namespace chepiao::app {

// Everything behind the HTTP server, wired: journal, engine, read models, people. Members are ended
// in reverse.
class sale {
 public:
  // Recovers and starts. Throws what the parts throw.
  sale(std::filesystem::path const& data_folder, catalogue, serve_arguments const&);
  ~sale();  // stop()

  // Decides and flushes what is queued, folds it into the read models. A second call does nothing.
  void stop();

  // A consistent copy of the data folder into an empty or new one, while everything goes on.
  void backup_to(std::filesystem::path const& target);

  // What an operator may ask for.
  operations orders() {
    return {*sales_, *catalogue_.schedule, *people_, *jobs_, [this] { job_runner_.ring(); }};
  }

  api::context& endpoints() { return *endpoints_; }
  recovery_report const& recovered() const { return sales_->recovered(); }

 private:
  void open_post_office(serve_arguments const&);
  void write_about_orders();
  std::vector<recipient> recipients_of(account_id, outbound::letter_kind) const;
  bool write_about(watch_find const&);
  void open_store();
  void post_guard(serve_arguments const&);
  std::function<std::string()> bill_checker();
  api::payment_counter counter_of(api::public_facts const&);
  void start_jobs(serve_arguments const&);
  void open_sign_on(serve_arguments const&);
  outbound::dialer& way_out(serve_arguments const&);
  void copy_to(std::filesystem::path const& partial);
  void open_to_people(serve_arguments const&, change_rules);
  void begin_watching();
  void begin_hall();
  void open_agencies();
  milliseconds until(std::optional<instant> due) const;

  std::filesystem::path folder_;
  catalogue catalogue_;
  std::shared_ptr<quota_policies const> quotas_;
  sale_limits sale_limits_;
  system_io files_;
  system_clock wall_;
  system_stopwatch passing_;
  steady_wall_clock time_;
  system_rng chance_;
  std::unique_ptr<journal::sqlite_log> log_;
  std::unique_ptr<order_store> orders_;
  std::unique_ptr<projector> projected_;
  std::unique_ptr<live_feed> feed_;
  outbound::system_resolver names_;
  std::unique_ptr<outbound::dialer> way_out_;  // to what the operator named
  // To addresses that strangers gave, such as those for callbacks: nowhere inside.
  std::unique_ptr<outbound::dialer> way_to_strangers_;
  std::unique_ptr<identity> people_;
  std::unique_ptr<post_office> post_;
  std::unique_ptr<oidc::sign_on> provider_;  // null: nobody else vouches for people
  std::unique_ptr<api::warden> guard_;
  std::unique_ptr<watch_records> watch_records_;
  std::unique_ptr<order_letters> news_;
  std::unique_ptr<watchman> watch_;
  std::unique_ptr<pipeline> sales_;
  // A busy sale rings with every flush; counts are looked at 200 times a second at the most.
  bell_thread watch_runner_{"watch", {.pause = milliseconds{5}}};
  std::unique_ptr<logbook> book_;
  std::unique_ptr<hall_database> hall_record_;
  std::unique_ptr<waiting_hall> hall_;
  bell_thread hall_runner_{"hall"};
  std::unique_ptr<job_board> jobs_;
  bell_thread job_runner_{"jobs", {.sleep_max = seconds{10}}};
  std::unique_ptr<payment_office> money_;  // null: only the sandbox
  std::unique_ptr<api::agencies> agencies_;
  bell_thread agencies_runner_{"agencies"};
  std::unique_ptr<api::context> endpoints_;
};

// Copies the parts of a data folder that are plain files (the catalogue, the quotas). The target
// exists.
void copy_catalogue(std::filesystem::path const& from, std::filesystem::path const& to);

}  // namespace chepiao::app
