#pragma once

#include <cstdint>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "platform/db/sql.h"

namespace chepiao {

// The file is damaged, is no database, or has the schema of another release.
class unusable_database : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

enum class durability : std::uint8_t {
  every_commit,  // a commit that returned survives a power cut
  in_order,      // a power cut may lose the newest commits, never one without all after it
  // As every_commit, for a file that several processes write: it has no WAL for them to share.
  every_commit_without_wal,
};

// One step in the history of a schema. A released step is never edited; add another.
struct migration {
  int version = 0;  // after this step; stored in PRAGMA user_version or the table schema_version
  std::string sql;
  std::string postgres_sql = {};  // replaces `sql` on PostgreSQL, for a step with no portable form
};

// Opens the connection that writes and checkpoints. Creates the file, readable by its owner only,
// and applies the migrations that it lacks, each in its own transaction.
//
// `migrations` are numbered consecutively, and the first runs on an empty file. A file older than
// the first or newer than the last is refused and left unchanged. So is one that has tables but no
// version, unless the list starts at 0. Throws unusable_database, sql::error.
//
// In a mounted folder (mount.h) it opens the store's PostgreSQL schema instead, where every commit
// is durable. If the mount has no epoch, the connection only reads and the schema must be current.
sql::connection open_database(std::filesystem::path const&,
                              durability,
                              std::vector<migration> const& migrations);

// A connection that only reads, while the writer is open. Debian's SQLite 3.40.1 can corrupt a WAL
// when several connections checkpoint: this one never does.
sql::connection open_reader(std::filesystem::path const&);

// Whether the file exists or, in a mounted folder, the store's schema. Throws sql::error.
bool store_exists(std::filesystem::path const&);

}  // namespace chepiao
