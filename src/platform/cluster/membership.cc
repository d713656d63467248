#include "platform/cluster/membership.h"

#include <algorithm>
#include <iterator>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "platform/base/failure.h"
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
  if (options.needs_standby && !status.replication.is_required()) {
    throw std::runtime_error{
        "no_synchronous_standby: the database has no synchronous standby, so losing its machine "
        "would lose paid orders. Set synchronous_standby_names, or pass --allow-no-standby "
        "(数据库没有同步备库，主机故障会丢失已支付的订单。请设置 synchronous_standby_names，"
        "或加上 --allow-no-standby)"};
  }
}

void reset_settings_if_alone(sql::connection& db,
                             cluster_status const& status,
                             lease_options const& options) {
  auto const changed = differing_settings(
      options.fitness.settings, read_cluster_settings(db).value_or(options.fitness.settings));
  if (is_alone(options, status.nodes) && !changed.empty()) {
    spdlog::warn("no other node is listed, so the cluster takes this node's values for: {}",
                 fmt::join(changed, ", "));
    clear_cluster_settings(db);
  }
}

// Why no node of this release may lead now; empty if one may. `contact` is how long the database
// has answered: after an outage, the reports of live nodes are old too.
std::string election_obstacle(sql::connection& db,
                              lease_options const& options,
                              std::chrono::nanoseconds contact) {
  if (options.needs_standby && !read_replication(db).is_satisfied()) {
    return "no node leads until the database has its synchronous standbys";
  }
  if (read_lease(db).format == kClusterFormat) {
    return {};
  }
  // A new leader raises the format and migrates, which would stop the nodes of older releases.
  for (auto const& node : read_reports(db)) {
    if (node.format < kClusterFormat && (node.is_live() || contact < kLostAfter)) {
      return fmt::format("this node does not lead until {} is upgraded or stopped", node.name);
    }
  }
  return {};
}

// The holder's renewal locks the row for as long as it waits for a standby. That is no outage.
std::optional<won_lease> claim_unless_locked(sql::connection& db,
                                             lease_options const& options,
                                             lease_row const& seen) {
  try {
    return claim_lease(db, options, seen);
  } catch (sql::error const& e) {
    if (e.primary_code() != SQLITE_BUSY) {
      throw;
    }
    log_repeating_error("the lease has lapsed, but a lock or a waiting commit delays the takeover");
    return std::nullopt;
  }
}

}  // namespace

bool is_alone(lease_options const& options, std::vector<node_report> const& listed) {
  return std::ranges::all_of(listed, [&](node_report const& node) {
    return node.name == options.node && (node.instance == options.instance || !node.is_live());
  });
}

membership::membership(lease_options options) : options_{std::move(options)} {
  auto db = postgres::connect(options_.where);
  require_usable({.lease = {}, .replication = read_replication(db), .nodes = {}}, options_);
  create_cluster_tables(db, options_.where);
  status_ = read_status(db, options_.where);
  require_usable(status_, options_);
  reset_settings_if_alone(db, status_, options_);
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
  if (!reaches_database() || listed_name_.empty()) {
    return;
  }
  try {
    auto db = postgres::connect(options_.where, {.timeout = kMemberTimeout});
    remove_report(db, listed_name_);
  } catch (sql::error const& e) {
    spdlog::warn("this node stays on the cluster's list: {}", e.what());
  }
}

std::optional<std::string> membership::leader_address() const {
  auto const guard = std::lock_guard{mutex_};
  if (watch_.row().address.empty() || had_lapsed_) {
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
        connected_at_ = boot_time();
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
    had_lapsed_ = watch_.has_lapsed(boot_time());
    if (!had_lapsed_) {
      return;
    }
  }
  if (!may_lead(db)) {
    return;
  }
  if (auto const won = claim_unless_locked(db, options_, row)) {
    held_ = std::make_unique<held_lease>(options_, *won);
    elected_.store(held_.get());
    spdlog::info("node {} won the lease of epoch {}", options_.node, won->epoch);
  }
}

bool membership::may_lead(sql::connection& db) {
  // The last report may be from before an outage, and of another database server.
  auto const report = own_report();
  if (!is_fit() || !report.is_ready || !find_problems(db, options_.fitness).empty()) {
    return false;
  }
  auto obstacle = election_obstacle(db, options_, boot_time() - connected_at_);
  // It would have to catch up before it sells. After one more lease, no better node is coming.
  if (obstacle.empty() && report.is_lagging &&
      !watch_.has_lapsed_for(options_.length, boot_time())) {
    obstacle = "this node is behind, and leaves the lease to others until it has caught up";
  }
  if (std::exchange(obstacle_, obstacle) != obstacle && !obstacle.empty()) {
    spdlog::warn("{}", obstacle);
  }
  return obstacle.empty();
}

node_report membership::own_report() {
  auto const guard = std::lock_guard{source_mutex_};
  if (source_) {
    last_report_ = source_();
  } else {
    last_report_.is_ready = false;
  }
  last_report_.name = options_.node;
  last_report_.instance = options_.instance;
  last_report_.settings = options_.fitness.settings;
  return last_report_;
}

void membership::note_problems(std::vector<node_problem> const& problems) {
  auto codes = std::vector<std::string>{};
  for (auto const& each : problems) {
    codes.push_back(each.code);
    if (std::ranges::count(problem_codes_, each.code) == 0) {
      spdlog::error("node {} is unfit: {}", options_.node, describe(each, options_.node));
    }
  }
  if (codes.empty() && !problem_codes_.empty()) {
    spdlog::info("node {} is fit again", options_.node);
  }
  is_fit_ = codes.empty();
  problem_codes_ = std::move(codes);
}

void membership::exchange_reports(sql::connection& db) {
  auto report = own_report();
  std::ranges::move(find_problems(db, options_.fitness), std::back_inserter(report.problems));
  {
    // A report may be lost, and must get through while the database waits for a standby.
    auto reporting = transaction{db};
    db.execute("SET LOCAL synchronous_commit = off");
    db.execute("SET LOCAL idle_in_transaction_session_timeout = 2000");
    if (is_name_taken(db, report.name, report.instance) && !held_) {
      report.problems.push_back({kNameTaken, {}});
      report.name = fmt::format("{}~{}", report.name, report.instance);
    }
    report.is_ready = report.is_ready && report.problems.empty();
    note_problems(report.problems);
    write_report(db, report);
    if (!listed_name_.empty() && listed_name_ != report.name && listed_name_ != options_.node) {
      remove_report(db, listed_name_);
    }
    if (held_) {
      remove_old_reports(db);
    }
    reporting.commit();
    listed_name_ = report.name;
  }
  auto status = read_status(db, options_.where);
  auto const guard = std::lock_guard{mutex_};
  status_ = std::move(status);
}

}  // namespace chepiao::cluster
