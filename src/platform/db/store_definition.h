#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/open_database.h"

// The definition of a store: a file or folder in which a data folder keeps state. Backup, restore,
// verification, migration and key rotation loop over those in server/storage/store_list.cc.

namespace chepiao {

struct key_ring;

enum class store_kind : std::uint8_t {
  journal,
  database,
  trace_database,  // its owner replaces a damaged file with a new one
  read_model,      // rebuilt from the journal
  master_key,      // with identity.keyring
  key_file,
  catalogue,
  optional_file,  // the server runs without it, so its loss is only logged
};

// When a running server copies a database, relative to the sales journal.
enum class backup_phase : std::uint8_t {
  before_journal,  // it refers to orders or journal positions, which the copy must hold
  by_module,       // after the journal, by its module, which has its locks and open file
  after_journal,   // the journal may refer to it
};

// A column of encrypted values. The members after the first two are SQL expressions.
struct encrypted_column {
  std::string_view table;
  std::string_view column;
  std::string cell_column;  // with cell_row, the cell that its owner encrypts a value for
  std::string cell_row;
  std::string order = cell_row;  // an integer by which rows are taken in batches
  std::string sqlite_order = order;
};

// A migration that only adds, so that a cluster can be verified and backed up until a leader of
// this release has run it.
struct additive_migration {
  int from = 0;
  int to = 0;
  char const* completion = "";  // SQL that gives the added columns their values
};

// Tables that the daily retention job leaves alone.
struct exempt_tables {
  std::string_view reason;  // what else bounds them, or why their rows must stay
  std::vector<std::string_view> tables;
};

struct store_definition {
  std::string_view name;  // relative to the data folder
  store_kind kind = store_kind::database;
  // Its fence, and its schema after "PREFIX_". Empty if it stays a file in a cluster.
  std::string_view postgres_name = {};
  std::string_view loss = {};  // what is gone when its loss is accepted
  bool is_in_first_release = false;
  bool has_personal_data = false;  // PostgreSQL rewrites its tables daily, to drop erased values
  backup_phase backup = backup_phase::after_journal;
  std::vector<std::string_view> depends_on = {};  // it is set aside when one of these is lost
  std::vector<std::string_view> side_files = {};  // these are set aside with it

  std::vector<migration> migrations = {};
  // Creates or upgrades a database that needs more than open_store.
  void (*upgrade)(std::filesystem::path const& data_folder, key_ring const&) = nullptr;
  std::vector<additive_migration> additive_migrations = {};

  // The key of `encrypted` before any rotation (platform/crypto/rotated_keys.h).
  digest256 (*key)(key_ring const&) = nullptr;
  std::vector<encrypted_column> encrypted = {};
  std::vector<std::string_view> plain_blobs = {};  // every other BLOB, as "table.column"

  // Every table of a database is in one of these lists. The age limit of the first is the retention
  // period (server/jobs/retention_job.h).
  std::vector<std::string_view> expiring = {};
  std::vector<exempt_tables> exempt = {};
};

// Opens the connection that writes, as open_database does.
inline sql::connection open_store(std::filesystem::path const& data_folder,
                                  store_definition const& store) {
  return open_database(data_folder / store.name, durability::every_commit, store.migrations);
}

}  // namespace chepiao
