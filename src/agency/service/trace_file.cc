#include "agency/service/trace_file.h"

#include <fmt/format.h>

#include "agency/tasks/schema.h"
#include "platform/db/mount.h"
#include "platform/db/open_database.h"
#include "platform/db/values.h"

namespace chepiao::api::cloud {
namespace {

constexpr auto kFile = "traces.db";

constexpr auto kTraceTables = R"sql(
CREATE TABLE calls (
  number     INTEGER PRIMARY KEY,
  config     INTEGER NOT NULL,
  user       INTEGER NOT NULL,
  at         INTEGER NOT NULL,
  code       INTEGER NOT NULL,
  true_code  INTEGER NOT NULL,
  fault      TEXT    NOT NULL,
  took       INTEGER NOT NULL,
  sealed     BLOB    NOT NULL
) STRICT;
CREATE INDEX calls_of ON calls (config, number);
CREATE INDEX calls_of_user ON calls (user);
CREATE INDEX calls_by_time ON calls (at);
CREATE TABLE screens (
  number    INTEGER PRIMARY KEY,
  terminal  INTEGER NOT NULL,
  at        INTEGER NOT NULL,
  kind      INTEGER NOT NULL,
  sealed    BLOB    NOT NULL
) STRICT;
CREATE INDEX screens_of ON screens (terminal, number);
CREATE INDEX screens_by_time ON screens (at);
)sql";

// call_log fills them in for older rows.
constexpr auto kCallSearchColumns = R"sql(
ALTER TABLE calls ADD COLUMN operation TEXT NOT NULL DEFAULT '';
ALTER TABLE calls ADD COLUMN request TEXT NOT NULL DEFAULT '';
CREATE INDEX calls_by_request ON calls (request);
)sql";

sql::connection opened(std::filesystem::path const& file) {
  auto const open = [&] {
    return open_database(file, durability::in_order, traces_store().migrations);
  };
  auto db = [&] {
    try {
      return open();
    } catch (unusable_database const&) {
      if (postgres::find_store(file)) {  // a newer release's schema, which other nodes still use
        throw;
      }
      for (auto const* const tail : {"", "-wal", "-shm"}) {
        std::filesystem::remove(file.string() + tail);
      }
      return open();
    }
  }();
  db.query_text("PRAGMA secure_delete = ON");
  db.execute("PRAGMA cache_size = -2048");
  db.query_text("PRAGMA wal_autocheckpoint = 1000");
  return db;
}

}  // namespace

store_definition traces_store() {
  return {.name = "agency/traces.db",
          .kind = store_kind::trace_database,
          .postgres_name = "agency_traces",
          .loss = "recent agency calls and terminal screens",
          .is_in_first_release = true,
          .has_personal_data = true,
          .backup = backup_phase::by_module,
          .depends_on = {"identity.key"},
          .migrations = {{1, kTraceTables}, {2, kCallSearchColumns}},
          .upgrade = [](std::filesystem::path const& folder,
                        key_ring const&) { opened(folder / traces_store().name); },
          .key = bureau::tasks_store().key,
          .encrypted = {{"calls", "sealed", "'calls'", "number"},
                        {"screens", "sealed", "'screens'", "number"}},
          .exempt = {{"limited by number and by an age of their own", {"calls", "screens"}}}};
}

trace_file::trace_file(std::filesystem::path const& folder, cipher const& seal)
    : db_{opened(folder / kFile)}, seal_{seal} {}

void trace_file::backup_to(std::filesystem::path const& folder) {
  with([&](auto& db) { sql::backup(db, folder / kFile); });
}

void keep_newest(sql::connection& db,
                 std::string_view table,
                 std::string_view owner_column,
                 std::uint64_t owner,
                 std::size_t most) {
  run_once(db,
                   fmt::format("DELETE FROM {0} WHERE {1} = ? AND number <= "
                               "(SELECT number FROM {0} WHERE {1} = ? ORDER BY number DESC "
                               "LIMIT 1 OFFSET ?)",
                               table, owner_column),
                   owner, owner, most);
}

}  // namespace chepiao::api::cloud
