#include "platform/cluster/lease.h"

#include <algorithm>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/base/failure.h"
#include "platform/base/lease_deadline.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::cluster {
namespace {

// The holder renews at least every sixth of the length, and pauses a sixth before a candidate
// acts.
constexpr auto kLeaseParts = 6;
constexpr auto kRenewalPauseMax = milliseconds{500};
constexpr auto kWatchdogPause = milliseconds{20};

constexpr auto kClaim = R"(
UPDATE leader SET epoch = greatest(epoch, (SELECT max(epoch) FROM fence)) + 1, node = ?3,
  address = '', renewals = 0, length_ms = ?4, format = ?5, renewed_at = clock_timestamp()
WHERE epoch = ?1 AND renewals = ?2 AND format <= ?5 RETURNING epoch)";

// A database that lacks an acknowledged renewal may lack acknowledged orders too.
constexpr auto kRenew = R"(
UPDATE leader SET renewals = renewals + 1, address = ?2, renewed_at = clock_timestamp()
WHERE epoch = ?1 AND renewals >= ?3 AND node = ?4
RETURNING renewals, length(current_setting('synchronous_standby_names'))::bigint)";

}  // namespace

void lease_watch::observe(lease_row const& row, std::chrono::nanoseconds now) {
  if (!unchanged_since_ || row.epoch != row_.epoch || row.renewals != row_.renewals) {
    unchanged_since_ = now;
    has_restarted_ = false;
  } else if (now - observed_at_ > row.length * 2 / 3 && !std::exchange(has_restarted_, true)) {
    unchanged_since_ = now;
  }
  observed_at_ = now;
  row_ = row;
}

bool lease_watch::has_lapsed(std::chrono::nanoseconds now) const {
  return has_lapsed_for(milliseconds{0}, now);
}

bool lease_watch::has_lapsed_for(milliseconds grace, std::chrono::nanoseconds now) const {
  auto const length = row_.node.empty() ? milliseconds{0} : row_.length;
  return unchanged_since_ && now - *unchanged_since_ >= length + grace;
}

std::optional<won_lease> claim_lease(sql::connection& db,
                                     lease_options const& options,
                                     lease_row const& seen) {
  auto takeover = transaction{db};
  // A candidate that freezes in here must not block the next one.
  db.execute("SET LOCAL idle_in_transaction_session_timeout = 2000");
  auto claim = db.prepare(kClaim);
  fill(claim, seen.epoch, seen.renewals, options.node, options.length.count(), kClusterFormat);
  if (!claim.step()) {
    return std::nullopt;
  }
  auto const epoch = static_cast<std::uint64_t>(claim.integer(0));
  claim.reset();
  if (!propose_cluster_settings(db, options.fitness.settings)) {
    return std::nullopt;
  }
  postgres::raise_fences(db, epoch);
  // Others see the new row only after the commit, so the lease counts from here.
  auto const asked_at = boot_time();
  takeover.commit();
  return won_lease{.epoch = epoch, .asked_at = asked_at};
}

held_lease::held_lease(lease_options options, won_lease won)
    : options_{std::move(options)}, epoch_{won.epoch} {
  extend_from(won.asked_at);
  renewer_ = std::jthread{[this](std::stop_token const& stop) { renew_until(stop); }};
  watchdog_ = std::jthread{[this](std::stop_token const& stop) { watch_until(stop); }};
}

held_lease::~held_lease() {
  stop_renewing();
}

void held_lease::announce(std::string address) {
  {
    auto const guard = std::lock_guard{mutex_};
    address_ = std::move(address);
  }
  changed_.notify_one();
}

void held_lease::release() {
  stop_renewing();
  try {
    auto db = postgres::connect(options_.where, {.timeout = options_.length});
    run_once(db,
             "UPDATE leader SET node = '', address = '', renewals = renewals + 1 WHERE epoch = ?1",
             epoch_);
  } catch (sql::error const& e) {
    spdlog::warn("the lease was not released, and will lapse: {}", e.what());
  }
}

void held_lease::stop_renewing() {
  watchdog_ = {};
  renewer_ = {};
  clear_lease_deadline();
}

void held_lease::extend_from(std::chrono::nanoseconds sent) const {
  set_lease_deadline(sent + options_.length - options_.length / kLeaseParts);
}

void held_lease::renew(sql::connection& db, std::string const& address) {
  auto query = db.prepare(kRenew);
  auto const sent = boot_time();
  if (!fill(query, epoch_, address, renewals_, options_.node).step()) {
    postgres::end_process(read_lease(db).epoch > epoch_
                              ? "another node took the lease"
                              : "the database has lost writes that it had acknowledged");
  }
  renewals_ = query.integer(0);
  if (options_.needs_standby && query.integer(1) == 0) {
    log_repeating_error("the database no longer waits for a synchronous standby");
    expire_lease_deadline();
  } else {
    extend_from(sent);
  }
}

void held_lease::renew_until(std::stop_token const& stop) {
  auto db = std::optional<sql::connection>{};
  auto lock = std::unique_lock{mutex_};
  while (!stop.stop_requested()) {
    auto const address = address_;
    lock.unlock();
    // From now, because a slow renewal leaves little of its lease.
    auto const next = std::chrono::steady_clock::now() +
                      std::min(options_.length / kLeaseParts, kRenewalPauseMax);
    try {
      if (!db) {
        db = postgres::connect(options_.where, {.timeout = options_.length});
      }
      renew(*db, address);
    } catch (sql::error const& e) {
      report_failure("renewing the lease", e);
      db.reset();
    }
    lock.lock();
    changed_.wait_until(lock, stop, next, [&] { return address_ != address; });
  }
}

// The renewer may be waiting for an answer that never comes.
void held_lease::watch_until(std::stop_token const& stop) const {
  auto was_paused = false;
  while (!stop.stop_requested()) {
    if (is_paused() != was_paused) {
      was_paused = !was_paused;
      if (was_paused) {
        spdlog::error("the leader pauses: it answers 503 until it can renew its lease");
      } else {
        spdlog::info("the leader resumes in epoch {}", epoch_);
      }
    }
    std::this_thread::sleep_for(kWatchdogPause);
  }
}

}  // namespace chepiao::cluster
