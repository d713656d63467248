#include "platform/cluster/membership.h"

#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "platform/base/lease_deadline.h"
#include "platform/db/transaction.h"

namespace chepiao::cluster {
namespace {

constexpr auto kPollPause = milliseconds{50};
constexpr auto kReconnectPause = milliseconds{250};
constexpr auto kReportInterval = seconds{1};
// A claim waits up to two seconds for a frozen leader's transaction.
constexpr auto kMemberTimeout = milliseconds{4000};

void require_usable(cluster_status const& status, lease_options const& options) {
  if (status.lease.format > kClusterFormat) {
    throw std::runtime_error{fmt::format(
        "cluster_format_too_new: the database has format {}, this release reads format {}; install "
        "the newer release (数据库格式比本版本新，请安装更新的版本)",
        status.lease.format, kClusterFormat)};
  }
  if (options.needs_standby && !status.replication.is_required) {
    throw std::runtime_error{
        "no_synchronous_standby: the database has no synchronous standby, so losing its machine "
        "would lose paid orders. Set synchronous_standby_names, or pass --allow-no-standby "
        "(数据库没有同步备库，主机故障会丢失已支付的订单。请设置 synchronous_standby_names，"
        "或加上 --allow-no-standby)"};
  }
}

}  // namespace

membership::membership(lease_options options) : options_{std::move(options)} {
  auto db = postgres::connect(options_.where);
  require_usable({.lease = {}, .replication = read_replication(db), .nodes = {}}, options_);
  create_cluster_tables(db, options_.where);
  status_ = read_status(db, options_.where);
  require_usable(status_, options_);
  watch_.observe(status_.lease, boot_time());
}

membership::~membership() = default;

void membership::join() {
  thread_ = std::jthread{[this](std::stop_token const& stop) { run(stop); }};
}

void membership::report_from(std::function<node_report()> source) {
  auto const guard = std::lock_guard{source_mutex_};
  source_ = std::move(source);
}

void membership::leave() {
  thread_ = {};
  if (held_) {
    held_->release();
  }
  if (!reaches_database()) {
    return;
  }
  try {
    auto db = postgres::connect(options_.where, {.timeout = kMemberTimeout});
    remove_report(db, options_.node);
  } catch (sql::error const& e) {
    spdlog::warn("this node stays on the cluster's list: {}", e.what());
  }
}

std::optional<std::string> membership::leader_address() const {
  auto const guard = std::lock_guard{mutex_};
  if (watch_.row().address.empty() || watch_.has_lapsed(boot_time())) {
    return std::nullopt;
  }
  return watch_.row().address;
}

bool membership::sees_live_leader() const {
  auto const guard = std::lock_guard{mutex_};
  return has_seen_renewal_ && !watch_.row().address.empty();
}

cluster_status membership::status() const {
  auto const guard = std::lock_guard{mutex_};
  return status_;
}

void membership::run(std::stop_token const& stop) {
  auto db = std::optional<sql::connection>{};
  auto next_report = boot_time();
  while (!stop.stop_requested()) {
    try {
      if (!db) {
        db = postgres::connect(options_.where, {.timeout = kMemberTimeout});
      }
      if (!held_) {
        watch_lease(*db);
      }
      if (boot_time() >= next_report) {
        exchange_reports(*db);
        next_report = boot_time() + kReportInterval;
      }
      if (!reaches_database_.exchange(true)) {
        spdlog::info("the database answers again");
      }
      std::this_thread::sleep_for(kPollPause);
    } catch (sql::error const& e) {
      if (reaches_database_.exchange(false)) {
        spdlog::error("the database does not answer: {}", e.what());
      }
      db.reset();
      std::this_thread::sleep_for(kReconnectPause);
    }
  }
}

void membership::watch_lease(sql::connection& db) {
  auto const row = read_lease(db);
  {
    auto const guard = std::lock_guard{mutex_};
    has_seen_renewal_ = has_seen_renewal_ || row.renewals != watch_.row().renewals;
    watch_.observe(row, boot_time());
    if (!watch_.has_lapsed(boot_time())) {
      return;
    }
  }
  if (!may_lead(db)) {
    return;
  }
  if (auto const won = claim_lease(db, options_, row)) {
    held_ = std::make_unique<held_lease>(options_, *won);
    elected_.store(held_.get());
    spdlog::info("node {} won the lease of epoch {}", options_.node, won->epoch);
  }
}

bool membership::may_lead(sql::connection& db) {
  if (!own_report().is_ready) {
    return false;
  }
  auto const is_safe = !options_.needs_standby || read_replication(db).synchronous_standbys > 0;
  if (!std::exchange(has_warned_of_standby_, !is_safe) && !is_safe) {
    spdlog::warn("no node leads until the database has a synchronous standby");
  }
  return is_safe;
}

node_report membership::own_report() {
  auto const guard = std::lock_guard{source_mutex_};
  if (source_) {
    last_report_ = source_();
  } else {
    last_report_.is_ready = false;
  }
  last_report_.name = options_.node;
  return last_report_;
}

void membership::exchange_reports(sql::connection& db) {
  auto const report = own_report();
  {
    // A report may be lost, and must get through while the database waits for a standby.
    auto reporting = transaction{db};
    db.execute("SET LOCAL synchronous_commit = off");
    db.execute("SET LOCAL idle_in_transaction_session_timeout = 2000");
    write_report(db, report);
    if (held_) {
      remove_old_reports(db);
    }
    reporting.commit();
  }
  auto status = read_status(db, options_.where);
  auto const guard = std::lock_guard{mutex_};
  status_ = std::move(status);
}

}  // namespace chepiao::cluster
