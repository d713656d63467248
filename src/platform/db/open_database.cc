#include "platform/db/open_database.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/db/transaction.h"

namespace chepiao {
namespace {

// The version of the file, 0 when it is empty. Asked before anything is changed: a file that is not
// ours stays as it is.
int version_of(sqlite::connection& db, std::filesystem::path const& path, schema const& wanted) {
  auto const text = db.query_text("PRAGMA user_version");
  auto const found = std::stoi(text);
  auto const is_ours = wanted.oldest <= found && found <= wanted.version;
  auto const is_empty = found == 0 && db.query_text("SELECT count(*) FROM sqlite_schema") == "0";
  if (!is_ours && !is_empty) {
    throw unusable_database{fmt::format("{} has schema version {}, this release reads version {}",
                                        path.string(), text, wanted.version)};
  }
  return found;
}

void create(sqlite::connection& db, schema const& wanted) {
  auto creation = transaction{db};
  db.execute(wanted.tables);
  db.execute(fmt::format("PRAGMA user_version = {}", wanted.version));
  creation.commit();
}

void upgrade(sqlite::connection& db, int from, schema const& wanted) {
  auto step = transaction{db};
  for (auto version = from; version < wanted.version; ++version) {
    db.execute(wanted.upgrades.at(static_cast<std::size_t>(version - wanted.oldest)));
  }
  db.execute(fmt::format("PRAGMA user_version = {}", wanted.version));
  step.commit();
}

void set_up(sqlite::connection& db, durability wanted) {
  db.query_text("PRAGMA journal_mode = WAL");
  db.execute(wanted == durability::every_commit ? "PRAGMA synchronous = FULL"
                                                : "PRAGMA synchronous = NORMAL");
  db.execute("PRAGMA foreign_keys = ON");
  if (wanted == durability::in_order) {
    // A read model of an order rush: its pages stay in memory until the rush is written, and the
    // fold that writes it makes sure itself that a ticket has its order.
    db.execute("PRAGMA cache_size = -65536");
    db.query_text("PRAGMA wal_autocheckpoint = 16384");
    db.execute("PRAGMA foreign_keys = OFF");
  }
}

bool says_damage(sqlite::error const& e) {
  return e.primary_code() == SQLITE_NOTADB || e.primary_code() == SQLITE_CORRUPT;
}

}  // namespace

sqlite::connection open_writer(std::filesystem::path const& path,
                               durability wanted,
                               schema const& tables) {
  try {
    auto db = sqlite::connection{path};
    auto const found = version_of(db, path, tables);
    // Before the first write: the WAL and its index inherit the mode of the file.
    std::filesystem::permissions(
        path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    set_up(db, wanted);
    if (found == 0) {
      create(db, tables);
    } else if (found < tables.version) {
      upgrade(db, found, tables);
    }
    return db;
  } catch (sqlite::error const& e) {
    if (says_damage(e)) {
      throw unusable_database{path.string() + " is damaged: " + e.what()};
    }
    throw;
  }
}

sqlite::connection open_reader(std::filesystem::path const& path) {
  auto db = sqlite::connection{path, sqlite::connection::mode::read_only};
  db.query_text("PRAGMA wal_autocheckpoint = 0");
  return db;
}

}  // namespace chepiao
