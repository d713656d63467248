#include "agency/tasks/schema.h"

#include <fmt/format.h>

#include "agency/tasks/books_migration.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/notice_tables.h"
#include "agency/tasks/pnr_claims.h"
#include "agency/tasks/screenshot_requests.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao::bureau {
namespace {

// Of the tables derived from the journal. Version 1 is migrated; an unknown one is rebuilt.
constexpr auto kBooksVersion = 2;

// Amounts are fine units, times milliseconds since 1970, text of people sealed.
constexpr auto kKeptTables = R"sql(
CREATE TABLE marks (
  name   TEXT    PRIMARY KEY,
  value  INTEGER NOT NULL,
  proof  BLOB
) STRICT, WITHOUT ROWID;
CREATE TABLE filings (
  task          INTEGER PRIMARY KEY,
  source        INTEGER NOT NULL,
  request_id    TEXT    NOT NULL,
  callback_url  TEXT    NOT NULL,
  credential    INTEGER NOT NULL,
  tells         INTEGER NOT NULL
) STRICT;
CREATE TABLE papers (
  task    INTEGER NOT NULL,
  kind    INTEGER NOT NULL,
  lease   INTEGER NOT NULL,
  start   INTEGER NOT NULL,
  size    INTEGER NOT NULL,
  sealed  BLOB    NOT NULL,
  UNIQUE (task, kind, lease, start)
) STRICT;
CREATE TABLE uploads (
  task   INTEGER NOT NULL,
  lease  INTEGER NOT NULL,
  at     INTEGER NOT NULL,
  PRIMARY KEY (task, lease)
) STRICT, WITHOUT ROWID;
CREATE TABLE funds_remarks (
  user     INTEGER NOT NULL,
  request  BLOB    NOT NULL,
  remark   TEXT    NOT NULL,
  PRIMARY KEY (user, request)
) STRICT, WITHOUT ROWID;
CREATE TABLE task_remarks (
  number  INTEGER PRIMARY KEY,
  task    INTEGER NOT NULL,
  at      INTEGER NOT NULL,
  staff   INTEGER NOT NULL,
  text    TEXT    NOT NULL
) STRICT;
CREATE INDEX task_remarks_of ON task_remarks (task, number);
CREATE TABLE callbacks (
  task        INTEGER PRIMARY KEY,
  user        INTEGER NOT NULL,
  url         TEXT    NOT NULL,
  credential  INTEGER NOT NULL,
  state       INTEGER NOT NULL,
  round       INTEGER NOT NULL DEFAULT 0,
  attempts    INTEGER NOT NULL DEFAULT 0,
  created_at  INTEGER NOT NULL,
  next_at     INTEGER NOT NULL
) STRICT;
CREATE INDEX callbacks_due ON callbacks (user, next_at) WHERE state = 0;
CREATE INDEX callbacks_of ON callbacks (user, task);
CREATE INDEX callbacks_missed ON callbacks (user, created_at) WHERE state <> 1;
CREATE TABLE callback_attempts (
  task    INTEGER NOT NULL,
  number  INTEGER NOT NULL,
  at      INTEGER NOT NULL,
  status  INTEGER NOT NULL,
  said    TEXT    NOT NULL,
  PRIMARY KEY (task, number)
) STRICT, WITHOUT ROWID;
CREATE TABLE endpoints (
  user           INTEGER NOT NULL,
  url            TEXT    NOT NULL,
  failing_since  INTEGER NOT NULL,
  disabled_at    INTEGER,
  PRIMARY KEY (user, url)
) STRICT, WITHOUT ROWID;
CREATE TABLE notices (
  id        INTEGER PRIMARY KEY AUTOINCREMENT,
  user      INTEGER NOT NULL,
  kind      INTEGER NOT NULL,
  task      INTEGER NOT NULL,
  terminal  INTEGER NOT NULL,
  subject   TEXT    NOT NULL,
  at        INTEGER NOT NULL,
  is_read   INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE INDEX notices_of ON notices (user, id);
CREATE TABLE watchers (
  terminal  INTEGER NOT NULL,
  user      INTEGER NOT NULL,
  PRIMARY KEY (terminal, user)
) STRICT, WITHOUT ROWID;
CREATE TABLE low_marks (
  user    INTEGER PRIMARY KEY,
  amount  INTEGER NOT NULL
) STRICT;
CREATE TABLE schedules (
  id            INTEGER PRIMARY KEY AUTOINCREMENT,
  user          INTEGER NOT NULL,
  name          TEXT    NOT NULL,
  times         TEXT    NOT NULL,
  zone          TEXT    NOT NULL,
  when_late     INTEGER NOT NULL,
  is_on         INTEGER NOT NULL,
  sealed        BLOB    NOT NULL,
  next_at       INTEGER,
  last_at       INTEGER,
  last_task     INTEGER NOT NULL DEFAULT 0,
  last_refusal  TEXT    NOT NULL DEFAULT ''
) STRICT;
CREATE INDEX schedules_of ON schedules (user, id);
CREATE INDEX schedules_due ON schedules (next_at) WHERE next_at IS NOT NULL;
)sql";

// Amounts are minor units. States: 0 open, 1 paid, 2 closed.
constexpr auto kTopUpTables = R"sql(
CREATE TABLE top_ups (
  id          TEXT    PRIMARY KEY,
  user        INTEGER NOT NULL,
  method      TEXT    NOT NULL,
  amount      INTEGER NOT NULL,
  state       INTEGER NOT NULL DEFAULT 0,
  created_at  INTEGER NOT NULL,
  paid_at     INTEGER,
  reference   TEXT    NOT NULL DEFAULT ''
) STRICT, WITHOUT ROWID;
CREATE INDEX top_ups_open ON top_ups (user, created_at) WHERE state = 0;
CREATE INDEX top_ups_closed ON top_ups (created_at) WHERE state = 2;
CREATE INDEX top_ups_paid ON top_ups (paid_at) WHERE paid_at IS NOT NULL;
)sql";

constexpr auto kTopUpCurrencies =
    "ALTER TABLE top_ups ADD COLUMN currency TEXT NOT NULL DEFAULT 'CNY';";

constexpr auto kSearchKeyTable = R"sql(
CREATE TABLE search_keys (
  hash  INTEGER NOT NULL,
  task  INTEGER NOT NULL,
  PRIMARY KEY (hash, task)
) STRICT, WITHOUT ROWID;
CREATE INDEX search_keys_of_task ON search_keys (task);
)sql";

constexpr auto kBooks = R"sql(
CREATE TABLE tasks (
  id           INTEGER PRIMARY KEY,
  user         INTEGER NOT NULL,
  type         INTEGER NOT NULL,
  source       INTEGER NOT NULL,
  state        INTEGER NOT NULL,
  priority     INTEGER NOT NULL,
  terminal     INTEGER NOT NULL DEFAULT 0,
  office       TEXT,
  pnr          TEXT,
  request_id   TEXT    NOT NULL,
  part_of      INTEGER,
  parts        INTEGER NOT NULL,
  lease        INTEGER,
  attempts     INTEGER NOT NULL DEFAULT 0,
  fee          INTEGER NOT NULL,
  fare_most    INTEGER NOT NULL,
  fee_paid     INTEGER NOT NULL DEFAULT 0,
  fare_paid    INTEGER NOT NULL DEFAULT 0,
  tickets      INTEGER NOT NULL DEFAULT 0,
  deadline     INTEGER NOT NULL,
  created_at   INTEGER NOT NULL,
  assigned_at  INTEGER,
  started_at   INTEGER,
  ended_at     INTEGER,
  since        INTEGER NOT NULL,
  held         INTEGER NOT NULL,
  request      BLOB,
  fingerprint  BLOB,
  UNIQUE (user, request)
) STRICT;
CREATE INDEX tasks_of_user ON tasks (user, id);
CREATE INDEX tasks_of_terminal ON tasks (terminal, id);
CREATE INDEX tasks_at_terminal ON tasks (terminal, state) WHERE ended_at IS NULL;
CREATE INDEX tasks_open ON tasks (user, state) WHERE ended_at IS NULL;
CREATE INDEX tasks_in_state ON tasks (state, id);
CREATE INDEX tasks_by_time ON tasks (created_at, id);
CREATE INDEX tasks_by_end ON tasks (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX tasks_by_request ON tasks (request_id);
CREATE INDEX tasks_by_pnr ON tasks (pnr) WHERE pnr IS NOT NULL;
CREATE INDEX tasks_of_task ON tasks (part_of) WHERE part_of IS NOT NULL;
CREATE TABLE timeline (
  task        INTEGER NOT NULL,
  seq         INTEGER NOT NULL,
  place       INTEGER NOT NULL,
  at          INTEGER NOT NULL,
  what        INTEGER NOT NULL,
  state       INTEGER,
  terminal    INTEGER NOT NULL,
  lease       INTEGER,
  mode        INTEGER,
  reason      INTEGER,
  candidates  INTEGER NOT NULL,
  score       INTEGER NOT NULL,
  staff       INTEGER NOT NULL,
  PRIMARY KEY (task, seq, place)
) STRICT, WITHOUT ROWID;
CREATE TABLE attempts (
  task      INTEGER NOT NULL,
  lease     INTEGER NOT NULL,
  terminal  INTEGER NOT NULL,
  mode      INTEGER NOT NULL,
  taken_at  INTEGER NOT NULL,
  ended_at  INTEGER,
  state     INTEGER,
  reason    INTEGER,
  PRIMARY KEY (task, lease)
) STRICT, WITHOUT ROWID;
CREATE TABLE entries (
  id         INTEGER PRIMARY KEY,
  at         INTEGER NOT NULL,
  user       INTEGER NOT NULL,
  from_fund  INTEGER NOT NULL,
  to_fund    INTEGER NOT NULL,
  amount     INTEGER NOT NULL,
  task       INTEGER
) STRICT;
CREATE INDEX entries_of_user ON entries (user, id);
CREATE INDEX entries_by_time ON entries (at);
CREATE INDEX entries_of_task ON entries (task) WHERE task IS NOT NULL;
CREATE TABLE funds_changes (
  id       INTEGER PRIMARY KEY,
  at       INTEGER NOT NULL,
  user     INTEGER NOT NULL,
  why      INTEGER NOT NULL,
  amount   INTEGER NOT NULL,
  staff    INTEGER NOT NULL,
  task     INTEGER,
  request  BLOB    NOT NULL UNIQUE
) STRICT;
CREATE INDEX funds_changes_of ON funds_changes (user, id);
CREATE TABLE balances (
  user    INTEGER PRIMARY KEY,
  cash    INTEGER NOT NULL DEFAULT 0,
  held    INTEGER NOT NULL DEFAULT 0,
  credit  INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE TABLE days (
  user     INTEGER NOT NULL,
  day      INTEGER NOT NULL,
  opening  INTEGER NOT NULL,
  credits  INTEGER NOT NULL,
  debits   INTEGER NOT NULL,
  PRIMARY KEY (user, day)
) STRICT, WITHOUT ROWID;
CREATE TABLE terminals (
  id         INTEGER PRIMARY KEY,
  office     TEXT    NOT NULL,
  team       INTEGER NOT NULL,
  types      INTEGER NOT NULL,
  slots      INTEGER NOT NULL,
  queue_max  INTEGER NOT NULL,
  weight     INTEGER NOT NULL,
  mode       INTEGER NOT NULL,
  is_online  INTEGER NOT NULL DEFAULT 0,
  since      INTEGER NOT NULL,
  done       INTEGER NOT NULL DEFAULT 0,
  failed     INTEGER NOT NULL DEFAULT 0,
  produced   INTEGER NOT NULL DEFAULT 0,
  ticketed   INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE TABLE terminal_events (
  id        INTEGER PRIMARY KEY,
  terminal  INTEGER NOT NULL,
  at        INTEGER NOT NULL,
  what      INTEGER NOT NULL,
  mode      INTEGER NOT NULL
) STRICT;
CREATE INDEX terminal_events_of ON terminal_events (terminal, id);
CREATE TABLE terminal_pnrs (
  id        INTEGER PRIMARY KEY,
  terminal  INTEGER NOT NULL,
  use       INTEGER NOT NULL,
  pnr       TEXT    NOT NULL,
  task      INTEGER NOT NULL,
  tickets   INTEGER NOT NULL,
  at        INTEGER NOT NULL
) STRICT;
CREATE INDEX terminal_pnrs_of ON terminal_pnrs (terminal, use, id);
CREATE TABLE hours (
  hour      INTEGER NOT NULL,
  user      INTEGER NOT NULL,
  terminal  INTEGER NOT NULL,
  office    TEXT    NOT NULL,
  type      INTEGER NOT NULL,
  source    INTEGER NOT NULL,
  outcome   INTEGER NOT NULL,
  tasks     INTEGER NOT NULL,
  attempts  INTEGER NOT NULL,
  tickets   INTEGER NOT NULL,
  fee       INTEGER NOT NULL,
  fare      INTEGER NOT NULL,
  begun     INTEGER NOT NULL,
  waited    INTEGER NOT NULL,
  worked    INTEGER NOT NULL,
  PRIMARY KEY (hour, user, terminal, office, type, source, outcome)
) STRICT, WITHOUT ROWID;
CREATE INDEX hours_of_user ON hours (user, hour);
)sql";

constexpr auto kDropBooks = R"sql(
DROP TABLE IF EXISTS tasks;
DROP TABLE IF EXISTS timeline;
DROP TABLE IF EXISTS attempts;
DROP TABLE IF EXISTS entries;
DROP TABLE IF EXISTS funds_changes;
DROP TABLE IF EXISTS balances;
DROP TABLE IF EXISTS days;
DROP TABLE IF EXISTS terminals;
DROP TABLE IF EXISTS terminal_events;
DROP TABLE IF EXISTS terminal_pnrs;
DROP TABLE IF EXISTS hours;
DROP TABLE IF EXISTS recent_sums;
DROP TABLE IF EXISTS packed_sums;
DROP TABLE IF EXISTS user_hours;
DELETE FROM marks WHERE name = 'books';
)sql";

bool has_books(sql::connection& db, int version) {
  return db.query_text("SELECT value FROM marks WHERE name = 'version'") == std::to_string(version);
}

}  // namespace

store_definition tasks_store() {
  auto const notifications = std::string{kNotificationTables};
  return {.name = "agency/bureau.db",
          .postgres_name = "agency_tasks",
          .loss = "parameters, results and schedules of agency tasks",
          .is_in_first_release = true,
          .has_personal_data = true,
          .backup = backup_phase::by_module,
          .depends_on = {"identity.key", "agency/journal.db"},
          .migrations = {{1, kKeptTables},
                         {2, notifications + kAnnouncementTrigger,
                          notifications + kPostgresAnnouncementTrigger},
                         {3, kTopUpTables},
                         {4, kScreenshotRequestTable},
                         {5, kPnrAssignmentTable},
                         {6, kSearchKeyTable},
                         {7, kAlertTables},
                         {8, kTopUpCurrencies},
                         {9, kDisruptionTables}},
          .upgrade = [](std::filesystem::path const& folder,
                        key_ring const&) { open_bureau(folder / tasks_store().name, false); },
          .additive_migrations = {{4, 9}, {5, 9}, {7, 9}, {8, 9}},
          .key = [](key_ring const& keys) { return hmac_sha256(keys.agency, bytes_of("papers")); },
          .encrypted = {{"papers", "sealed", "'papers.' || kind || '.' || lease || '.' || start",
                         "task", "task", "rowid"},
                        {"schedules", "sealed", "'schedules.order'", "user", "id"},
                        {"announcements", "title", "'announcements.title'", "id"},
                        {"announcements", "text", "'announcements.text'", "id"}},
          .plain_blobs = {"funds_changes.request", "funds_remarks.request", "marks.proof",
                          "packed_sums.sums", "tasks.fingerprint", "tasks.request"},
          .expiring = {"attempts", "entries", "filings", "packed_sums", "task_remarks", "tasks",
                       "terminal_pnrs", "timeline", "top_ups", "user_hours"},
          .exempt = {{"deleted after 180 days",
                      {"callback_attempts", "callbacks", "disruptions", "papers", "search_keys",
                       "terminal_events"}},
                     {"deleted after an age of their own",
                      {"announcements", "pnr_assignments", "uploads"}},
                     {"they stop repeated credits, and limit what a branch can take back",
                      {"funds_changes", "funds_remarks"}},
                     {"the daily balances account for expired entries", {"days"}},
                     {"a limited number for each user",
                      {"balances", "endpoints", "low_marks", "notice_emails", "notice_preferences",
                       "notices", "schedules", "watchers", "alerted_applicants",
                       "disruption_subscriptions"}},
                     {"one row for each terminal", {"screenshot_requests", "terminals"}},
                     {"moved to packed_sums when there are many", {"recent_sums"}},
                     {"a fixed set of positions", {"marks"}}}};
}

sql::connection open_bureau(std::filesystem::path const& file, bool rebuilds_books) {
  auto db = open_database(file, durability::every_commit, tasks_store().migrations);
  db.execute("PRAGMA secure_delete = ON");
  db.execute("PRAGMA cache_size = -32768");
  db.query_text("PRAGMA wal_autocheckpoint = 4096");
  if (rebuilds_books || !has_books(db, kBooksVersion)) {
    auto creation = transaction{db};
    auto const keeps_rows = !rebuilds_books && has_books(db, 1);
    if (!keeps_rows) {
      db.execute(kDropBooks);
      db.execute(kBooks);
    }
    db.execute(kBooksToVersion2);
    if (keeps_rows) {
      db.execute(kHoursToSums);
    }
    db.execute("DROP TABLE hours");
    db.execute(fmt::format("INSERT OR REPLACE INTO marks (name, value) VALUES ('version', {})",
                           kBooksVersion));
    creation.commit();
  }
  return db;
}

std::uint64_t copy_bureau(std::filesystem::path const& file, std::filesystem::path const& target) {
  auto db = open_reader(file);
  db.execute("BEGIN");  // what is read and what is copied are of one moment
  auto known = db.prepare("SELECT value FROM marks WHERE name = 'books'");
  auto const seq = known.step() ? value_at<std::uint64_t>(known, 0) : 0;
  sql::backup(db, target);
  return seq;
}

}  // namespace chepiao::bureau
