#include "notify/outbox/letter_rows.h"

#include <utility>

#include <fmt/format.h>

#include "notify/outbox/call_list.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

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

constexpr auto kOrderColumns = R"sql(
ALTER TABLE letters ADD COLUMN lane INTEGER NOT NULL DEFAULT 0;
ALTER TABLE letters ADD COLUMN topic INTEGER NOT NULL DEFAULT 0;
ALTER TABLE letters ADD COLUMN news INTEGER NOT NULL DEFAULT 0;
ALTER TABLE letters ADD COLUMN is_held INTEGER NOT NULL DEFAULT 0;
DROP INDEX letters_due;
CREATE INDEX letters_ready ON letters (state, lane, rank, next_at, id)
  WHERE state = 0 AND is_held = 0;
CREATE INDEX letters_by_time ON letters (state, next_at);
CREATE INDEX letters_by_topic ON letters (topic) WHERE topic != 0;
)sql";

constexpr auto kBounceTable = R"sql(
CREATE TABLE bounces (
  address_key INTEGER PRIMARY KEY,
  at          INTEGER NOT NULL
) STRICT;
)sql";

constexpr auto kLetterColumns =
    "id, kind, state, rank, posted_at, next_at, give_up_at, attempts, content, trace, lane, topic, "
    "news, is_held";

constexpr auto kUrgentRank = std::int64_t{0};
constexpr auto kUsualRank = std::int64_t{1};
constexpr auto kFirstRank = std::int64_t{2};  // it was added later, and is sent before the usual

std::int64_t rank_of(letter_row const& row) {
  if (row.is_urgent) return kUrgentRank;
  return row.goes_first ? kFirstRank : kUsualRank;
}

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
          .is_urgent = row.integer(3) == kUrgentRank,
          .posted_at = instant_in(row, 4),
          .next_at = instant_in(row, 5),
          .give_up_at = instant_in(row, 6),
          .attempts = static_cast<std::uint32_t>(row.integer(7)),
          .content = blob_in(row, 8),
          .trace = blob_in(row, 9),
          .lane = static_cast<delivery_lane>(row.integer(10)),
          .goes_first = row.integer(3) == kFirstRank,
          .topic = row.integer(11),
          .news = row.integer(12),
          .is_held = row.integer(13) != 0};
}

std::int64_t in_sql(instant at) {
  return at.time_since_epoch().count();
}

std::int64_t in_sql(std::uint64_t number) {
  return static_cast<std::int64_t>(number);
}

}  // namespace

store_definition outbox_store() {
  return {
      .name = "outbox.db",
      .postgres_name = "outbox",
      .loss = "unsent emails and notifications",
      .is_in_first_release = true,
      .has_personal_data = true,
      .backup = backup_phase::before_journal,
      .depends_on = {"identity.key"},
      .migrations = {{1, kLetterTables}, {2, kOrderColumns}, {3, kBounceTable}, {4, kCallTable}},
      .additive_migrations = {{1, 4}, {2, 4}, {3, 4}},
      .key = [](key_ring const& keys) { return keys.outbox; },
      .encrypted = {{"letters", "content", "'outbox'", "id"},
                    {"letters", "trace", "'outbox'", "id"}},
      .exempt = {{"deleted 3 days after delivery, or 14 days after failure", {"letters"}},
                 {"deleted with the next delivery, or after 400 days", {"bounces"}},
                 {"deleted with the delivery, the call or the arrival", {"calls"}},
                 {"one row", {"progress"}}}};
}

letter_rows::letter_rows(sql::connection db)
    : db_{std::move(db)},
      put_{db_.prepare(fmt::format("INSERT OR REPLACE INTO letters ({}) VALUES "
                                   "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                                   kLetterColumns))},
      remove_{db_.prepare("DELETE FROM letters WHERE id = ?")},
      remove_ended_{db_.prepare("DELETE FROM letters WHERE state = ? AND next_at < ?")},
      find_{db_.prepare(fmt::format("SELECT {} FROM letters WHERE id = ?", kLetterColumns))},
      due_{db_.prepare("SELECT id FROM letters WHERE state = 0 AND is_held = 0 AND lane = ? "
                       "AND rank = ? AND next_at <= ? ORDER BY next_at, id LIMIT ?")},
      next_{db_.prepare(
          "SELECT next_at FROM letters WHERE state = 0 AND attempts > 0 AND next_at > ? "
          "ORDER BY next_at LIMIT 1")},
      page_{db_.prepare(
          fmt::format("SELECT {} FROM letters WHERE state = ? AND id < ? ORDER BY id DESC LIMIT ?",
                      kLetterColumns))},
      topic_{db_.prepare(fmt::format(
          "SELECT {} FROM letters WHERE topic != 0 AND topic = ? ORDER BY id", kLetterColumns))} {}

void letter_rows::add_bounce(std::int64_t address_key, instant at) {
  remove_bounce(address_key);
  run_once(db_, "INSERT INTO bounces (address_key, at) VALUES (?, ?)", address_key, at);
}

void letter_rows::remove_bounce(std::int64_t address_key) {
  run_once(db_, "DELETE FROM bounces WHERE address_key = ?", address_key);
}

void letter_rows::remove_bounces_before(instant at) {
  run_once(db_, "DELETE FROM bounces WHERE at < ?", at);
}

bool letter_rows::has_bounce(std::int64_t address_key) {
  auto row = db_.prepare("SELECT 1 FROM bounces WHERE address_key = ?");
  return fill(row, address_key).step();
}

void letter_rows::put(letter_row const& row) {
  put_.bind(1, in_sql(row.id))
      .bind(2, std::int64_t{row.kind})
      .bind(3, std::int64_t{std::to_underlying(row.state)})
      .bind(4, rank_of(row))
      .bind(5, in_sql(row.posted_at))
      .bind(6, in_sql(row.next_at))
      .bind(7, in_sql(row.give_up_at))
      .bind(8, std::int64_t{row.attempts})
      .bind_blob(9, row.content)
      .bind_blob(10, row.trace)
      .bind(11, std::int64_t{std::to_underlying(row.lane)})
      .bind(12, row.topic)
      .bind(13, row.news)
      .bind(14, std::int64_t{row.is_held ? 1 : 0})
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

std::vector<std::uint64_t> letter_rows::due(delivery_lane lane, instant now, std::size_t limit) {
  auto out = std::vector<std::uint64_t>{};
  for (auto const rank : {kUrgentRank, kFirstRank, kUsualRank}) {
    auto const reset = reset_after{due_};
    due_.bind(1, std::int64_t{std::to_underlying(lane)})
        .bind(2, rank)
        .bind(3, in_sql(now))
        .bind(4, in_sql(limit - out.size()));
    while (due_.step()) {
      out.push_back(static_cast<std::uint64_t>(due_.integer(0)));
    }
  }
  return out;
}

std::optional<instant> letter_rows::next_after(instant now) {
  auto const reset = reset_after{next_};
  next_.bind(1, in_sql(now));
  return next_.step() ? std::optional{instant_in(next_, 0)} : std::nullopt;
}

void letter_rows::make_due_if_dated_ahead(instant now) {
  constexpr auto kPauseMax = std::chrono::hours{25};  // a receiver may ask for a day
  run_once(db_, "UPDATE letters SET next_at = ? WHERE state = 0 AND next_at > ?", in_sql(now),
           in_sql(now + kPauseMax));
}

void letter_rows::make_all_due(delivery_lane lane, instant now) {
  db_.execute(
      fmt::format("UPDATE letters SET next_at = {0} "
                  "WHERE state = 0 AND attempts > 0 AND next_at > {0} AND lane = {1}",
                  in_sql(now), std::to_underlying(lane)));
}

std::vector<letter_row> letter_rows::of_topic(std::int64_t topic) {
  auto const reset = reset_after{topic_};
  topic_.bind(1, topic);
  auto out = std::vector<letter_row>{};
  while (topic_.step()) {
    out.push_back(letter_in(topic_));
  }
  return out;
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
      "x'', trace, lane, topic, news, is_held FROM letters ORDER BY id DESC LIMIT ?");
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

std::string letter_order_columns() {
  return kOrderColumns;
}

letter_rows open_letter_writer(std::filesystem::path const& file) {
  return letter_rows{open_database(file, durability::every_commit, outbox_store().migrations)};
}

letter_rows open_letter_reader(std::filesystem::path const& file) {
  return letter_rows{open_reader(file)};
}

}  // namespace chepiao::outbound
