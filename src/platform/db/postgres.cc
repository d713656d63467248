#include "platform/db/postgres.h"

#include <cstdlib>
#include <memory>
#include <utility>

#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "platform/base/check.h"
#include "platform/db/postgres_connection.h"

namespace chepiao::postgres {

connection_lost::connection_lost(std::string const& what) : sql::error{SQLITE_IOERR, what} {}

unavailable::unavailable(std::string const& what) : sql::error{SQLITE_BUSY, what} {}

deposed::deposed(std::string const& what) : sql::error{SQLITE_READONLY, what} {}

sql::connection connect(database const& where, connect_options const& options) {
  auto backend = std::make_unique<postgres_connection>(where, options);
  backend->connect();
  return sql::connection{std::move(backend)};
}

milliseconds set_timeout(sql::connection& db, milliseconds timeout) {
  CHECK(db.speaks() == sql::dialect::postgres);
  return static_cast<postgres_connection&>(db.backend()).set_timeout(timeout);
}

void let_reads_wait(sql::connection& db) {
  if (db.speaks() == sql::dialect::postgres) {
    static_cast<postgres_connection&>(db.backend()).let_reads_wait();
  }
}

std::optional<int> schema_version(sql::connection& db) {
  if (db.query_text("SELECT to_regclass('schema_version')::text").empty()) {
    return std::nullopt;
  }
  auto query = db.prepare("SELECT version FROM schema_version");
  return query.step() ? std::optional{static_cast<int>(query.integer(0))} : std::nullopt;
}

void end_process(std::string_view why) {
  constexpr auto kExitInDoubt = 70;
  spdlog::critical("exiting so that no write is acknowledged in error: {}", why);
  spdlog::default_logger_raw()->flush();
  std::_Exit(kExitInDoubt);
}

}  // namespace chepiao::postgres
