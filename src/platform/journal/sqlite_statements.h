#pragma once

#include <string>

#include <fmt/format.h>

// The schema of journal.db, and the SQL that reads and appends its rows.

namespace chepiao::journal {

// `seq` is the rowid, so an append fills the last leaf, and a look-up reads no other payload.
inline constexpr auto kRowsTable = R"(
CREATE TABLE journal_rows(
  book        INTEGER NOT NULL,
  seq         INTEGER PRIMARY KEY CHECK(seq > 0),
  epoch       INTEGER NOT NULL CHECK(epoch > 0),
  kind        INTEGER NOT NULL,
  records     INTEGER NOT NULL,
  at          INTEGER NOT NULL,
  durable_seq INTEGER NOT NULL,
  prev        BLOB NOT NULL CHECK(length(prev) = 32),
  hash        BLOB NOT NULL CHECK(length(hash) = 32),
  payload     BLOB NOT NULL
) STRICT;
)";
inline constexpr auto kView = "CREATE VIEW journal AS SELECT * FROM journal_rows";
// Up to release 0.2.0, `journal` was a WITHOUT ROWID table. Its rows stay where they are until they
// are pruned, so the upgrade takes the same time and space for a journal of any size.
inline constexpr auto kKeepOldRows = R"(
ALTER TABLE journal RENAME TO journal_old_rows;
CREATE VIEW journal AS SELECT * FROM journal_rows UNION ALL SELECT * FROM journal_old_rows;
)";

// Rows of book ?1, as row_of reads them.
inline std::string select_where(char const* condition) {
  return fmt::format(
      "SELECT book, seq, epoch, kind, records, at, durable_seq, prev, hash, payload "
      "FROM journal WHERE book = ?1 AND {}",
      condition);
}

// Inserts nothing unless the condition holds, because book is then null. INSERT ... SELECT would
// copy the payload through a temporary table.
inline std::string insert_where(char const* condition) {
  return fmt::format(
      "INSERT OR IGNORE INTO journal_rows "
      "VALUES (CASE WHEN {} THEN ?1 END, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)",
      condition);
}

inline constexpr auto kFollowsOwnEpoch =
    "EXISTS (SELECT 1 FROM journal WHERE book = ?1 AND seq = ?2 - 1 AND epoch = ?3 AND hash = ?8)";
inline constexpr auto kFollowsOlderEpoch =
    "EXISTS (SELECT 1 FROM journal WHERE book = ?1 AND seq = ?2 - 1 AND epoch < ?3 AND hash = ?8)";
inline constexpr auto kIsFirst = "NOT EXISTS (SELECT 1 FROM journal WHERE book = ?1)";

}  // namespace chepiao::journal
