#include "platform/db/rewrite_tables.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao::postgres {
namespace {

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
  auto tables = db.prepare(
      "SELECT oid::regclass::text, pg_total_relation_size(oid) FROM pg_class "
      "WHERE relnamespace = to_regnamespace(?) AND relkind = 'r' ORDER BY relname");
  auto report = rewrite_report{};
  for (auto const store : stores) {
    auto const reset = reset_after{tables};
    fill(tables, fmt::format("{}_{}", where.prefix, store));
    while (tables.step()) {
      if (tables.integer(1) <= limits.table_bytes && try_rewrite(db, tables.text(0))) {
        ++report.rewritten;
      } else {
        report.left_out.emplace_back(tables.text(0));
      }
    }
  }
  return report;
}

}  // namespace chepiao::postgres
