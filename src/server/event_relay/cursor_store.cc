#include "server/event_relay/cursor_store.h"

#include <algorithm>

#include "platform/db/values.h"

namespace chepiao::event_stream {
namespace {

constexpr auto kCursorTables = R"sql(
CREATE TABLE cursors (
  destination TEXT PRIMARY KEY,
  seq INTEGER NOT NULL,
  epoch INTEGER NOT NULL,
  at INTEGER NOT NULL,
  hash BLOB NOT NULL,
  first_row BLOB NOT NULL) STRICT;
)sql";

// A hash of the wrong size matches no row, so its events are sent again.
digest256 stored_digest(std::span<std::byte const> bytes) {
  auto out = digest256{};
  if (bytes.size() == out.size()) {
    std::ranges::copy(bytes, out.begin());
  }
  return out;
}

}  // namespace

store_definition event_cursors_store() {
  return {.name = "events.db",
          .postgres_name = "events",
          .loss = "event delivery cursors; all events are sent again",
          .backup = backup_phase::before_journal,
          .migrations = {{1, kCursorTables}},
          .plain_blobs = {"cursors.first_row", "cursors.hash"},
          .exempt = {{"one row for each destination", {"cursors"}}}};
}

cursor_store::cursor_store(std::filesystem::path const& data_folder)
    : db_{open_store(data_folder, event_cursors_store())} {}

cursor cursor_store::load(std::string_view destination) {
  auto const lock = std::lock_guard{mutex_};
  auto query =
      db_.prepare("SELECT seq, epoch, at, hash, first_row FROM cursors WHERE destination = ?");
  auto out = cursor{};
  if (fill(query, destination).step()) {
    read_row(query, out.delivered.seq, out.delivered.epoch, out.delivered.at);
    out.delivered.hash = stored_digest(query.blob(3));
    out.first_row = stored_digest(query.blob(4));
  }
  return out;
}

void cursor_store::save(std::string_view destination, cursor const& to) {
  auto const lock = std::lock_guard{mutex_};
  run_once(db_,
           "INSERT INTO cursors (destination, seq, epoch, at, hash, first_row)"
           " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (destination) DO UPDATE SET seq = excluded.seq,"
           " epoch = excluded.epoch, at = excluded.at, hash = excluded.hash,"
           " first_row = excluded.first_row",
           destination, to.delivered.seq, to.delivered.epoch, to.delivered.at, to.delivered.hash,
           to.first_row);
}

}  // namespace chepiao::event_stream
