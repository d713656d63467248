#include "notify/outbox/letter_rows.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/key_ring.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"

namespace chepiao::outbound {
namespace {

constexpr auto kLetterTables = R"sql(
CREATE TABLE letters (
  id          INTEGER PRIMARY KEY,
  kind        INTEGER NOT NULL,
  state       INTEGER NOT NULL,
  rank        INTEGER NOT NULL,
  posted_at   INTEGER NOT NULL,
  next_at     INTEGER NOT NULL,
  give_up_at  INTEGER NOT NULL,
  attempts    INTEGER NOT NULL,
  content     BLOB    NOT NULL,
  trace       BLOB    NOT NULL
) STRICT;
CREATE INDEX letters_due ON letters (rank, next_at) WHERE state = 0;
CREATE INDEX letters_by_state ON letters (state, id);
CREATE TABLE progress (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  seq         INTEGER NOT NULL
) STRICT;
)sql";

constexpr auto kLetterColumns =
    "id, kind, state, rank, posted_at, next_at, give_up_at, attempts, content, trace";

instant instant_in(sql::statement const& row, int column) {
  return instant{milliseconds{row.integer(column)}};
}

std::vector<std::byte> blob_in(sql::statement const& row, int column) {
  auto const bytes = row.blob(column);
  return {bytes.begin(), bytes.end()};
}

letter_row letter_in(sql::statement const& row) {
  return {.id = static_cast<std::uint64_t>(row.integer(0)),
          .kind = static_cast<std::uint8_t>(row.integer(1)),
          .state = static_cast<letter_state>(row.integer(2)),
          .is_urgent = row.integer(3) == 0,
          .posted_at = instant_in(row, 4),
          .next_at = instant_in(row, 5),
          .give_up_at = instant_in(row, 6),
          .attempts = static_cast<std::uint32_t>(row.integer(7)),
          .content = blob_in(row, 8),
          .trace = blob_in(row, 9)};
}

std::int64_t in_sql(instant at) {
  return at.time_since_epoch().count();
}

std::int64_t in_sql(std::uint64_t number) {
  return static_cast<std::int64_t>(number);
}

}  // namespace

store_definition outbox_store() {
  return {.name = "outbox.db",
          .postgres_name = "outbox",
          .loss = "unsent emails and notifications",
          .is_in_first_release = true,
          .has_personal_data = true,
          .backup = backup_phase::before_journal,
          .depends_on = {"identity.key"},
          .migrations = {{1, kLetterTables}},
          .key = [](key_ring const& keys) { return keys.outbox; },
          .encrypted = {{"letters", "content", "'outbox'", "id"},
                        {"letters", "trace", "'outbox'", "id"}},
          .exempt = {{"deleted 3 days after delivery, or 14 days after failure", {"letters"}},
                     {"one row", {"progress"}}}};
}

letter_rows::letter_rows(sql::connection db)
    : db_{std::move(db)},
      put_{db_.prepare(
          fmt::format("INSERT OR REPLACE INTO letters ({}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                      kLetterColumns))},
      remove_{db_.prepare("DELETE FROM letters WHERE id = ?")},
      remove_ended_{db_.prepare("DELETE FROM letters WHERE state = ? AND next_at < ?")},
      find_{db_.prepare(fmt::format("SELECT {} FROM letters WHERE id = ?", kLetterColumns))},
      due_{db_.prepare("SELECT id FROM letters WHERE state = 0 AND rank = ? AND next_at <= ? "
                       "ORDER BY next_at, id LIMIT ?")},
      next_{db_.prepare("SELECT next_at FROM letters WHERE state = 0 AND rank = ? AND next_at > ? "
                        "ORDER BY next_at LIMIT 1")},
      page_{db_.prepare(
          fmt::format("SELECT {} FROM letters WHERE state = ? AND id < ? ORDER BY id DESC LIMIT ?",
                      kLetterColumns))} {}

void letter_rows::put(letter_row const& row) {
  put_.bind(1, in_sql(row.id))
      .bind(2, std::int64_t{row.kind})
      .bind(3, std::int64_t{std::to_underlying(row.state)})
      .bind(4, std::int64_t{row.is_urgent ? 0 : 1})
      .bind(5, in_sql(row.posted_at))
      .bind(6, in_sql(row.next_at))
      .bind(7, in_sql(row.give_up_at))
      .bind(8, std::int64_t{row.attempts})
      .bind_blob(9, row.content)
      .bind_blob(10, row.trace)
      .run();
}

void letter_rows::remove(std::uint64_t id) {
  remove_.bind(1, in_sql(id)).run();
}

void letter_rows::remove_ended(letter_state state, instant before) {
  remove_ended_.bind(1, std::int64_t{std::to_underlying(state)}).bind(2, in_sql(before)).run();
}

void letter_rows::remove_ended_except_newest(std::size_t kept) {
  db_.execute(
      fmt::format("DELETE FROM letters WHERE state != 0 AND id <= "
                  "(SELECT id FROM letters ORDER BY id DESC LIMIT 1 OFFSET {})",
                  kept));
}

std::vector<std::uint64_t> letter_rows::waiting_except_newest(std::size_t kept) {
  auto query =
      db_.prepare("SELECT id FROM letters WHERE state = 0 ORDER BY id DESC LIMIT -1 OFFSET ?");
  query.bind(1, in_sql(kept));
  auto out = std::vector<std::uint64_t>{};
  while (query.step()) {
    out.push_back(static_cast<std::uint64_t>(query.integer(0)));
  }
  return out;
}

std::optional<letter_row> letter_rows::find(std::uint64_t id) {
  auto const reset = reset_after{find_};
  find_.bind(1, in_sql(id));
  return find_.step() ? std::optional{letter_in(find_)} : std::nullopt;
}

std::vector<std::uint64_t> letter_rows::due(instant now, std::size_t limit) {
  auto out = std::vector<std::uint64_t>{};
  for (auto const rank : {0, 1}) {
    auto const reset = reset_after{due_};
    due_.bind(1, std::int64_t{rank}).bind(2, in_sql(now)).bind(3, in_sql(limit - out.size()));
    while (due_.step()) {
      out.push_back(static_cast<std::uint64_t>(due_.integer(0)));
    }
  }
  return out;
}

std::optional<instant> letter_rows::next_after(instant now) {
  auto next = std::optional<instant>{};
  for (auto const rank : {0, 1}) {
    auto const reset = reset_after{next_};
    next_.bind(1, std::int64_t{rank}).bind(2, in_sql(now));
    if (next_.step()) {
      next = std::min(next.value_or(instant::max()), instant_in(next_, 0));
    }
  }
  return next;
}

std::vector<letter_row> letter_rows::page(letter_state state,
                                          std::uint64_t before,
                                          std::size_t limit) {
  auto const reset = reset_after{page_};
  page_.bind(1, std::int64_t{std::to_underlying(state)})
      .bind(2, in_sql(before))
      .bind(3, in_sql(limit));
  auto out = std::vector<letter_row>{};
  while (page_.step()) {
    out.push_back(letter_in(page_));
  }
  return out;
}

std::vector<letter_row> letter_rows::newest(std::size_t limit) {
  auto query = db_.prepare(
      "SELECT id, kind, state, rank, posted_at, next_at, give_up_at, attempts, "
      "x'', trace FROM letters ORDER BY id DESC LIMIT ?");
  query.bind(1, in_sql(limit));
  auto out = std::vector<letter_row>{};
  while (query.step()) {
    out.push_back(letter_in(query));
  }
  return out;
}

std::uint64_t letter_rows::last_id() {
  return std::stoull(db_.query_text("SELECT ifnull(max(id), 0) FROM letters"));
}

std::uint64_t letter_rows::count(letter_state state) {
  return std::stoull(db_.query_text(
      fmt::format("SELECT count(*) FROM letters WHERE state = {}", std::to_underlying(state))));
}

std::optional<std::uint64_t> letter_rows::position() {
  auto const text = db_.query_text("SELECT seq FROM progress");
  return text.empty() ? std::nullopt : std::optional{std::stoull(text)};
}

void letter_rows::set_position(std::uint64_t seq) {
  db_.execute(fmt::format("INSERT OR REPLACE INTO progress VALUES (1, {})", seq));
}

std::string letter_tables() {
  return kLetterTables;
}

letter_rows open_letter_writer(std::filesystem::path const& file) {
  return letter_rows{open_database(file, durability::every_commit, outbox_store().migrations)};
}

letter_rows open_letter_reader(std::filesystem::path const& file) {
  return letter_rows{open_reader(file)};
}

}  // namespace chepiao::outbound
