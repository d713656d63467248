#include "server/cluster/journal_follower.h"

#include <algorithm>
#include <exception>
#include <utility>
#include <variant>
#include <vector>

#include <spdlog/spdlog.h>

#include "platform/base/large_file.h"
#include "platform/db/open_database.h"
#include "platform/db/sql.h"
#include "platform/journal/open_journal.h"
#include "server/cluster/seen_rows.h"
#include "server/ops/http_metrics.h"
#include "server/storage/file_mirror.h"
#include "server/wiring/reporting_stores.h"
#include "server/wiring/sales_modules.h"

namespace chepiao::app {
namespace {

constexpr auto kJournalPollInterval = milliseconds{50};
constexpr auto kJournalRetryInterval = milliseconds{200};
constexpr auto kJournalPollBytes = std::size_t{4} << 20U;
constexpr auto kFollowerLagMax = milliseconds{1000};
constexpr auto kUnconfirmedRowsMax = 16;

std::string made_snapshot_folder(module_environment const& env) {
  auto const folder = env.config.folder / "snapshots";
  env.files.create_folders(folder);
  return folder.string();
}

// A former leader's store.db may hold rows that are not yet marked as durable. It is not ahead of
// the journal for that, and must not be rebuilt.
std::uint64_t last_stored_seq(journal::log& log) {
  auto seq = log.end().seq;
  for (auto i = 0; i < kUnconfirmedRowsMax && log.find(seq + 1); ++i) {
    ++seq;
  }
  return seq;
}

journal::chain chain_after(journal::log& log, std::uint64_t seq) {
  return {journal::row{}.book, log.find(seq).value_or(journal::position{})};
}

catalog_activated const* last_activation_in(std::vector<chepiao::record> const& records) {
  auto const* found = static_cast<catalog_activated const*>(nullptr);
  for (auto const& each : records) {
    for (auto const& happened : each.events) {
      if (auto const* const activated = std::get_if<catalog_activated>(&happened)) {
        found = activated;
      }
    }
  }
  return found;
}

// If the leader stores another one later, this node rebuilds its sums when it takes over.
accounting::books_basis leaders_books_basis(module_environment const& env) {
  try {
    auto db = open_reader(env.config.folder / back_office_store().name);
    return accounting::read_books_basis(db);
  } catch (sql::error const& e) {  // also while a leader of an older release lacks the tables
    spdlog::info("the tax rates of earlier sales cannot be read yet: {}", e.what());
    return {};
  }
}

}  // namespace

struct journal_follower::local_stores {
  explicit local_stores(module_environment const& env)
      : log{journal::open_journal(env.config.folder)},
        read_model{env, last_stored_seq(*log)},
        projected_at_start{read_model.orders->applied_seq()},
        reporting{env.config.folder, env.catalog, *log, leaders_books_basis(env),
                  is_staging(env.config.arguments)} {}

  std::unique_ptr<journal::log> const log;  // of the reporting threads
  std::mutex log_mutex;
  read_model_module read_model;
  std::uint64_t const projected_at_start;
  reporting_stores reporting;
};

journal_follower::journal_follower(module_environment const& env,
                                   live_feed& feed,
                                   api::position_waiter& waiter,
                                   std::function<void()> after_pull)
    : env_{env},
      feed_{feed},
      waiter_{waiter},
      after_pull_{std::move(after_pull)},
      log_{journal::open_journal(env.config.folder)},
      replica_{env.catalog.current(), *log_, env.time, local_files(), made_snapshot_folder(env)},
      stores_{std::make_unique<local_stores>(env)},
      catalog_{env},
      chain_{chain_after(*log_, std::min(replica_.position().seq, stores_->projected_at_start))},
      earlier_end_{kFollowerLagMax} {
  for (auto const& note : replica_.notes()) {
    spdlog::warn("{}", note);
  }
}

journal_follower::~journal_follower() {
  stop();
}

void journal_follower::start() {
  // Reports count by the days of the catalog's time zone, so they wait for the right version.
  stores_->reporting.start({.end = [this] { return is_ready_ ? applied_seq_.load() : 0; },
                            .read =
                                [&stores = *stores_](std::uint64_t after, std::size_t bytes) {
                                  auto const lock = std::lock_guard{stores.log_mutex};
                                  return stores.log->some_after(after, bytes);
                                }});
  poller_.start([this] { return poll(); });
  puller_.start([this] { return pull(); });
}

void journal_follower::stop() {
  poller_.stop();
  puller_.stop();
  auto lock = std::unique_lock{stores_mutex_};
  auto const closing = std::move(stores_);
  lock.unlock();
  log_.reset();
}

api::replica_status journal_follower::status() const {
  auto const seq = applied_seq_.load();  // first: readiness is withdrawn before the position moves
  return {.is_ready = is_ready_,
          .applied_seq = seq,
          .age = std::chrono::floor<milliseconds>(std::chrono::steady_clock::now() -
                                                  saw_end_at_.load())};
}

bool journal_follower::is_lagging() const {
  auto const guard = std::lock_guard{stores_mutex_};
  return !stores_ || status().age > kFollowerLagMax || stores_->reporting.index.is_late() ||
         std::min(stores_->read_model.projection.applied_seq(),
                  stores_->reporting.sums.applied_seq()) < due_seq_;
}

std::optional<cluster::node_problem> journal_follower::problem() const {
  if (auto const seq = missing_seq_.load(); seq != 0) {
    return database_behind(seq);
  }
  return has_failed_ ? std::optional{cluster::node_problem{cluster::kCannotFollow, {}}}
                     : std::nullopt;
}

void journal_follower::add_metrics(telemetry::metric_list& list) const {
  api::ops::add_snapshot_metrics(list, replica_.snapshots_written(), replica_.snapshots_failed());
  auto const guard = std::lock_guard{stores_mutex_};
  if (stores_) {
    api::ops::add_read_model_metrics(list, stores_->read_model.projection, stores_->reporting.sums,
                                     stores_->reporting.index);
  }
}

milliseconds journal_follower::poll() {
  if (has_failed_) {
    return milliseconds::max();
  }
  try {
    // Only a new connection can lead to another server.
    if (is_database_away_ && !has_seen_rows()) {
      return kJournalRetryInterval;
    }
    auto const is_at_end = apply_next_rows();
    if (std::exchange(is_database_away_, false)) {
      spdlog::info("the journal can be read again");
    }
    return is_at_end && !waiter_.has_waiters() ? kJournalPollInterval : milliseconds{0};
  } catch (sql::error const& e) {
    if (!std::exchange(is_database_away_, true)) {
      spdlog::warn("the journal cannot be read, so searches use older data: {}", e.what());
    }
    return kJournalRetryInterval;
  } catch (std::exception const& e) {  // such as an event of a later release
    give_up(e);
  }
  return milliseconds::max();
}

void journal_follower::give_up(std::exception const& why) {
  spdlog::error("this node cannot follow the journal, and only forwards until it restarts: {}",
                why.what());
  has_failed_ = true;
  is_ready_ = false;
}

bool journal_follower::has_seen_rows() {
  auto const& seen = replica_.position();
  if (has_row(*log_, seen)) {
    missing_seq_ = 0;
    return true;
  }
  is_ready_ = false;
  if (missing_seq_.exchange(seen.seq) == 0) {
    remember_seen_row(env_.config.folder, seen);
  }
  return false;
}

bool journal_follower::apply_next_rows() {
  auto const asked_at = std::chrono::steady_clock::now();
  for (auto const& row : log_->some_after(chain_.end().seq, kJournalPollBytes)) {
    apply(row);
  }
  auto const is_at_end = chain_.end().seq >= log_->end().seq;
  if (is_at_end) {
    saw_end_at_ = asked_at;
  }
  publish_progress();
  if (is_at_end && !is_ready_) {  // the versions that it passed while catching up were not loaded
    is_ready_ = catalog_.align_with(replica_);
  }
  if (is_at_end) {
    replica_.snapshot_if_due();
  }
  return is_at_end;
}

void journal_follower::apply(journal::row const& row) {
  auto extended = chain_;
  extended.accept(row);
  auto const records = std::make_shared<std::vector<chepiao::record> const>(
      row.kind == journal::row_kind::data ? decode(row.payload) : std::vector<chepiao::record>{});
  auto const is_new = row.seq > replica_.position().seq;
  if (auto const* const next = is_new && is_ready_ ? last_activation_in(*records) : nullptr) {
    // If the database has just gone, the row waits for it, and searches keep the old version.
    catalog_.fetch(next->version, next->digest);
    catalog_.prepare(next->version, next->digest);
  }
  chain_ = extended;
  if (is_new) {
    replica_.apply(row, *records);
    // As on the leader, readers switch once the open departures have followed the new version.
    if (is_ready_ && !replica_.is_changing_catalog()) {
      is_ready_ = catalog_.align_with(replica_);
    }
    feed_.on_durable(row.seq, records);
  }
  if (row.seq > stores_->projected_at_start) {
    stores_->read_model.projection.on_durable(row.seq, records);
  }
}

void journal_follower::publish_progress() {
  applied_seq_ = replica_.position().seq;
  waiter_.advance_to(replica_.position().seq);
  earlier_end_.observe(log_->end().seq, std::chrono::steady_clock::now());
  due_seq_ = earlier_end_.seq();
}

// Keeps the copies recent, so that a takeover has few files to fetch.
milliseconds journal_follower::pull() {
  if (missing_seq_ != 0) {
    return milliseconds::max();
  }
  try {
    pull_files(env_.config.folder);
    after_pull_();
  } catch (sql::error const& e) {  // poll() reports an outage
    spdlog::debug("files were not pulled: {}", e.what());
  } catch (std::exception const& e) {
    spdlog::warn("files were not pulled: {}", e.what());
  }
  return milliseconds::max();
}

}  // namespace chepiao::app
