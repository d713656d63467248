#include "agency/host/host_file.h"

#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/text/byte_view.h"

namespace chepiao::host {
namespace {

constexpr auto kDatabase = "host.db";

// marks: keyed hashes of what PNRs are looked for by. done: what was asked for under a key, and the
// PNR that it led to. A number is never given again, hence AUTOINCREMENT.
constexpr auto kTables = R"sql(
CREATE TABLE pnrs (
  number   INTEGER PRIMARY KEY AUTOINCREMENT,
  office   TEXT    NOT NULL,
  account  INTEGER NOT NULL,
  order_id TEXT    NOT NULL,
  series   INTEGER NOT NULL,
  version  INTEGER NOT NULL,
  made_at  INTEGER NOT NULL,
  last_day INTEGER NOT NULL,
  proven   INTEGER NOT NULL DEFAULT 0,
  sealed   BLOB    NOT NULL
) STRICT;
CREATE INDEX pnrs_by_order ON pnrs (order_id);
CREATE INDEX pnrs_by_series ON pnrs (series);
CREATE INDEX pnrs_unproven ON pnrs (made_at) WHERE proven = 0;
CREATE TABLE marks (
  what INTEGER NOT NULL,
  pnr  INTEGER NOT NULL REFERENCES pnrs ON DELETE CASCADE,
  PRIMARY KEY (what, pnr)
) STRICT, WITHOUT ROWID;
CREATE INDEX marks_of_pnr ON marks (pnr);
CREATE TABLE done (
  id      BLOB    PRIMARY KEY,
  meaning BLOB    NOT NULL,
  pnr     INTEGER NOT NULL REFERENCES pnrs ON DELETE CASCADE
) STRICT, WITHOUT ROWID;
CREATE INDEX done_by_pnr ON done (pnr);
CREATE TABLE queue (
  number INTEGER PRIMARY KEY AUTOINCREMENT,
  office TEXT    NOT NULL,
  name   TEXT    NOT NULL,
  pnr    INTEGER NOT NULL REFERENCES pnrs ON DELETE CASCADE,
  at     INTEGER NOT NULL,
  why    TEXT    NOT NULL,
  UNIQUE (office, name, pnr, at, why)
) STRICT;
CREATE INDEX queue_of_office ON queue (office, name, number);
CREATE INDEX queue_by_pnr ON queue (pnr);
CREATE TABLE heard (
  account INTEGER PRIMARY KEY,
  notice  INTEGER NOT NULL
) STRICT;
)sql";

constexpr auto kMakerColumn = "ALTER TABLE pnrs ADD COLUMN made_by INTEGER NOT NULL DEFAULT 0";

}  // namespace

store_definition bookings_store() {
  return {.name = kDatabase,
          .postgres_name = "agency_bookings",
          .loss = "agency booking records (PNRs)",
          .is_in_first_release = true,
          .has_personal_data = true,
          .backup = backup_phase::by_module,
          .depends_on = {"identity.key"},
          .migrations = {{1, kTables}, {2, kMakerColumn}},
          .additive_migrations = {{1, 2}},
          .key =
              [](key_ring const& keys) {
                return hmac_sha256(keys.agency, chepiao::bytes_of("host.db"));
              },
          .encrypted = {{"pnrs", "sealed", "'pnrs.sealed'", "number"}},
          .plain_blobs = {"done.id", "done.meaning"},
          .exempt = {{"deleted 30 days after the journey", {"done", "marks", "pnrs", "queue"}},
                     {"one row for each office's account", {"heard"}}}};
}

host_file::host_file(std::filesystem::path const& data_folder)
    : db{open_store(data_folder, bookings_store())} {
  db.query_text("PRAGMA secure_delete = ON");  // who was erased is not in free pages either
}

void host_file::backup_to(std::filesystem::path const& folder) {
  using std::filesystem::perms;
  auto const lock = std::lock_guard{mutex};
  sql::backup(db, folder / kDatabase);
  std::filesystem::permissions(folder / kDatabase, perms::owner_read | perms::owner_write);
}

}  // namespace chepiao::host
