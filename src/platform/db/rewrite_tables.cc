#include "platform/db/rewrite_tables.h"

#include <chrono>
#include <thread>

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::postgres {
namespace {

// Whether a transaction, a snapshot or a standby is as old as transaction ?1. Standbys have no
// database, and autovacuum holds nothing back.
constexpr auto kHasOlderSnapshot = R"sql(
SELECT (pg_snapshot_xmin(pg_current_snapshot()) <= ?1::text::xid8
  OR EXISTS (SELECT 1 FROM pg_stat_activity
             WHERE (datname = current_database() OR datname IS NULL) AND pid <> pg_backend_pid()
               AND pid NOT IN (SELECT pid FROM pg_stat_progress_vacuum)
               AND age(backend_xmin) >= age(xid(?1::text::xid8)))
  OR EXISTS (SELECT 1 FROM pg_replication_slots
             WHERE age(xmin) >= age(xid(?1::text::xid8))))::int)sql";

// A rewrite copies the deleted rows that any of those may still see, and reports success.
bool outlasts_older_snapshots(sql::connection& db, rewrite_limits const& limits) {
  constexpr auto kSnapshotPoll = milliseconds{20};
  auto const own = db.query_text("SELECT pg_current_xact_id()::text");
  auto query = db.prepare(kHasOlderSnapshot);
  auto const has_older = [&] {
    auto const reset = reset_after{query};
    return fill(query, own).step() && query.integer(0) != 0;
  };
  auto const deadline = std::chrono::steady_clock::now() + limits.snapshot_wait;
  while (has_older()) {
    if (std::chrono::steady_clock::now() >= deadline || limits.stop.stop_requested()) {
      return false;
    }
    std::this_thread::sleep_for(kSnapshotPoll);
  }
  return true;
}

// False if the server gave up at one of the limits.
bool try_rewrite(sql::connection& db, std::string_view table) {
  try {
    // ANALYZE replaces the planner's statistics, which hold sample values.
    db.execute(fmt::format("VACUUM (FULL, ANALYZE) {}", table));
    return true;
  } catch (sql::error const& e) {
    if (e.code() != SQLITE_BUSY && e.code() != SQLITE_INTERRUPT) {
      throw;
    }
    return false;
  }
}

}  // namespace

rewrite_report rewrite_tables(database const& where,
                              std::span<std::string_view const> stores,
                              rewrite_limits const& limits) {
  auto db = connect(where, {.timeout = limits.duration + connect_options{}.timeout});
  db.execute(fmt::format("SET lock_timeout = {}; SET statement_timeout = {}",
                         limits.lock_wait.count(), limits.duration.count()));
  auto const can_erase = outlasts_older_snapshots(db, limits);
  auto tables = db.prepare(
      "SELECT oid::regclass::text, pg_total_relation_size(oid) FROM pg_class "
      "WHERE relnamespace = to_regnamespace(?) AND relkind = 'r' ORDER BY relname");
  auto report = rewrite_report{};
  for (auto const store : stores) {
    auto const reset = reset_after{tables};
    fill(tables, fmt::format("{}_{}", where.prefix, store));
    while (tables.step()) {
      if (can_erase && tables.integer(1) <= limits.table_bytes && try_rewrite(db, tables.text(0))) {
        ++report.rewritten;
      } else {
        report.left_out.emplace_back(tables.text(0));
      }
    }
  }
  return report;
}

}  // namespace chepiao::postgres
