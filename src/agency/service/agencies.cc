#include "agency/service/agencies.h"

#include <algorithm>
#include <exception>
#include <functional>
#include <stdexcept>
#include <string>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/service/account_erasure.h"
#include "agency/service/account_sales.h"
#include "agency/service/agency_refunds.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/notice_mailer.h"
#include "agency/service/settings_in_force.h"
#include "agency/tasks/announcement_store.h"
#include "agency/tasks/schema.h"
#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "platform/db/mount.h"
#include "platform/journal/backup.h"

namespace chepiao::api {
namespace {

// A crash may have come between what the offices wrote down and what the dispatcher was told.
void tell_terms(agency_cloud& all) {
  auto const records = all.back.now();
  // In bulk: a query for each terminal and member would hold up a takeover.
  auto const credits = all.tasks.money().credit_limits();
  auto terms = std::vector<agency::put_terminal>{};
  for (auto const& [id, terminal] : records->terminals->terminals) {
    terms.push_back({.terminal = id, .terms = terminal.details.terms});
  }
  all.tasks.terminals().put_all(std::move(terms), [](auto const&) {});
  for (auto const& [user, member] : records->members->members) {
    auto const known = credits.find(user);
    if (member.credit != (known == credits.end() ? agency::fine_units{} : known->second)) {
      all.tasks.money().set_credit({.user = user, .limit = member.credit}, [](auto const&) {});
    }
  }
  all.tasks.money().warn_below(cloud::low_marks(*records), [](auto const&) {});
}

// A crash may also have come between an application and its alert.
void alert_waiting_applicants(agency_cloud& all) {
  auto const records = all.back.now();
  auto waiting = std::vector<account_id>{};
  for (auto const& [user, member] : records->members->members) {
    if (member.status == offices::member_status::waiting) waiting.push_back(user);
  }
  if (!waiting.empty())
    all.tasks.notices().alert_applicants(std::move(waiting), [](auto const&) {});
}

// Ticket sales have their own journal, and go on. The dashboard shows the folder as damaged.
void report_stopped_tasks(std::filesystem::path const& data_folder, std::string const& why) {
  auto ignored = std::error_code{};
  report_failure(
      "storing agency tasks",
      storage_failure{failure_cause::store_damaged,
                      why + "; tasks are refused until the server is restarted",
                      (std::filesystem::canonical(data_folder, ignored) / "agency").string()});
}

// A second after it happened.
milliseconds write_traces(agency_cloud& all) {
  all.calls.write_down();
  all.screens.write_down();
  return seconds{1};
}

}  // namespace

agency_service::agency_service(agency_parts parts)
    : rooms_{std::make_unique<agency_cloud>(std::move(parts))} {}

agency_service::~agency_service() {
  stop();
}

void agency_service::start() {
  // A cluster's leader ends instead, so that another node takes over.
  if (!postgres::find_mount(rooms_->with.data_folder)) {
    rooms_->tasks.on_fatal(std::bind_front(report_stopped_tasks, rooms_->with.data_folder));
  }
  rooms_->tasks.start();
  rooms_->tracer.start([all = rooms_.get()] { return write_traces(*all); });
  if (auto const recorded = agency::record_currency_of_old_ledger(*rooms_); !recorded) {
    throw std::runtime_error{fmt::format("cannot record the currency of agency balances: {}",
                                         row_of(recorded.error().code).text_en)};
  }
  tell_terms(*rooms_);
  alert_waiting_applicants(*rooms_);
  rooms_->disruptions.start();
  if (rooms_->with.mail != nullptr) {
    rooms_->mailer.start([all = rooms_.get()] { return agency::send_notice_emails(*all); });
  }
}

void agency_service::end_long_polls() {
  rooms_->tasks.terminals().end_long_polls();
}

void agency_service::stop() {
  rooms_->nonces.stop();
  rooms_->changes.close();
  rooms_->mailer.stop();
  rooms_->tasks.stop();
  rooms_->disruptions.stop();  // it may have been waiting for the task service
  rooms_->desk.stop();         // its handlers use modules that stop before this one is closed
  rooms_->tracer.stop();
  write_traces(*rooms_);
}

void agency_service::write_down() {
  std::ignore = rooms_->back.watch.write_down();  // it is tried again
  if (is_in_doubt(rooms_->with.time)) return;  // an entry would be in the wrong month's statement
  rooms_->reminder.look(*rooms_, rooms_->with.time.now());
  try {
    agency::finish_open_charges(*rooms_);
    std::ignore = cloud::credit_refunds(*rooms_);
  } catch (std::exception const& e) {  // the refunds stay due
    report_failure("crediting refunds to agency users", e);
  }
}

std::string agency_service::tidy() {
  auto gone = 0;
  auto const records = rooms_->back.now();
  for (auto const& [user, member] : records->members->members) {
    if (!rooms_->with.people.username_of(user)) {
      agency::erase_account_data(*rooms_, user);
      ++gone;
    }
  }
  std::ignore = rooms_->back.file.write([&](sql::connection& db, offices::records&) {
    offices::erase_unsold_customers(db, rooms_->with.time.now() - std::chrono::days{7});
    return result<void>{};
  });
  rooms_->host_sessions.tidy();
  rooms_->images.remove_expired(rooms_->with.time.now());
  rooms_->tasks.announcements().expire([](auto const&) {});
  return fmt::format("{} erased accounts forgotten", gone);
}

void agency_service::backup_to(std::filesystem::path const& folder,
                               std::filesystem::path const& earlier) {
  rooms_->back.file.backup_to(folder);
  rooms_->host_sessions.backup_to(folder);
  auto const own = folder / "agency";
  std::filesystem::create_directories(own);
  // The journal must not know of tasks that have no papers in the copy: they are written
  // before their row. The books may lag, and catch up after a restore.
  auto const journaled = rooms_->log->end().seq;
  auto const entered =
      bureau::copy_bureau(rooms_->with.data_folder / "agency" / "bureau.db", own / "bureau.db");
  journal::copy_journal(*rooms_->log, own, std::max(journaled, entered),
                        earlier.empty() ? earlier : earlier / "agency");
  rooms_->traces.backup_to(own);
}

journal::archived_log& agency_service::task_journal() {
  return *rooms_->log;
}

void agency_service::clock_moved() {
  rooms_->tasks.clock_moved();
}

}  // namespace chepiao::api
