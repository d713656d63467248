#include "notify/push/message_rows.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "notify/outbox/letter_schedule.h"
#include "platform/base/bytes.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"

namespace chepiao::channels {
namespace {

constexpr auto kMessageTables = R"sql(
CREATE TABLE messages (
  id          INTEGER PRIMARY KEY,
  channel     TEXT    NOT NULL,
  event       TEXT    NOT NULL,
  title       TEXT    NOT NULL,
  state       INTEGER NOT NULL,
  attempts    INTEGER NOT NULL,
  said        TEXT    NOT NULL,
  told_at     INTEGER NOT NULL,
  next_at     INTEGER NOT NULL,
  content     BLOB    NOT NULL
) STRICT;
CREATE INDEX messages_due ON messages (next_at) WHERE state = 0;
)sql";

constexpr auto kLongestPause = milliseconds{std::chrono::hours{1}};
constexpr auto kWorthSending = std::chrono::days{1};  // seats are gone after that
constexpr auto kWaitingMax = 1000;
constexpr auto kRememberedMax = 5000;

std::int64_t in_sql(instant at) {
  return at.time_since_epoch().count();
}

instant instant_in(sqlite::statement const& row, int column) {
  return instant{milliseconds{row.integer(column)}};
}

std::vector<std::byte> content_of(notice const& what) {
  auto out = byte_writer{};
  out.put(static_cast<std::uint32_t>(what.facts.size()));
  for (auto const& [name, fact] : what.facts) {
    out.put_text(name);
    out.put_text(fact);
  }
  out.put_blob(what.picture);
  return out.take();
}

notice notice_in(std::string_view event_name, std::span<std::byte const> content) {
  auto const what = event_named(event_name);
  if (!what) {
    throw corrupt_bytes{"a message about an event that is not known"};
  }
  auto out = notice{.what = *what};
  auto in = byte_reader{content};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto name = std::string{in.get_text()};
    out.facts[std::move(name)] = in.get_text();
  }
  auto const picture = in.get_blob();
  out.picture.assign(picture.begin(), picture.end());
  return out;
}

}  // namespace

message_rows::message_rows(std::filesystem::path const& file)
    : db_{open_writer(file, durability::every_commit, {.version = 1, .tables = kMessageTables})},
      add_{db_.prepare("INSERT INTO messages (channel, event, title, state, attempts, said, "
                       "told_at, next_at, content) VALUES (?, ?, ?, 0, 0, '', ?, ?, ?)")},
      attempts_{db_.prepare("SELECT attempts, told_at FROM messages WHERE id = ? AND state = 0")},
      note_{db_.prepare("UPDATE messages SET state = ?, attempts = ?, said = ?, next_at = ?, "
                        "content = iif(?, content, x'') WHERE id = ?")},
      due_{db_.prepare("SELECT id FROM messages WHERE state = 0 AND next_at <= ? "
                       "ORDER BY next_at, id LIMIT ?")},
      next_{db_.prepare("SELECT next_at FROM messages WHERE state = 0 ORDER BY next_at LIMIT 1")},
      find_{db_.prepare("SELECT channel, told_at, event, content FROM messages WHERE id = ?")},
      latest_{db_.prepare("SELECT id, channel, event, title, state, attempts, said, told_at, "
                          "next_at FROM messages ORDER BY id DESC LIMIT ?")} {}

void message_rows::write(std::function<void()> const& work) {
  auto all = transaction{db_};
  work();
  all.commit();
}

void message_rows::add(std::string const& channel,
                       std::string const& title,
                       notice const& what,
                       instant now) {
  auto const content = content_of(what);
  add_.bind(1, channel)
      .bind(2, name_of(what.what))
      .bind(3, title)
      .bind(4, in_sql(now))
      .bind(5, in_sql(now))
      .bind_blob(6, content)
      .run();
}

void message_rows::note(std::uint64_t id, outbound::receipt const& got, instant now) {
  auto const reset = reset_after{attempts_};
  attempts_.bind(1, static_cast<std::int64_t>(id));
  if (!attempts_.step()) {  // it has ended meanwhile
    return;
  }
  auto const attempts = attempts_.integer(0) + 1;
  auto const pause =
      std::min(outbound::pause_after(static_cast<std::uint32_t>(attempts)), kLongestPause);
  auto const is_late = now + pause > instant_in(attempts_, 1) + kWorthSending;
  auto const is_sent = got.is == outbound::receipt::outcome::taken;
  auto const waits = got.is == outbound::receipt::outcome::try_again && !is_late;
  auto const state = is_sent ? message_state::sent
                     : waits ? message_state::waiting
                             : message_state::failed;
  note_.bind(1, std::int64_t{std::to_underlying(state)})
      .bind(2, attempts)
      .bind(3, got.said)
      .bind(4, in_sql(waits ? now + pause : now))
      .bind(5, std::int64_t{waits})
      .bind(6, static_cast<std::int64_t>(id))
      .run();
}

void message_rows::tidy(instant now) {
  db_.execute(
      fmt::format("UPDATE messages SET state = 2, said = 'too many newer ones wait', next_at = {}, "
                  "content = x'' WHERE state = 0 AND id <= "
                  "(SELECT id FROM messages WHERE state = 0 ORDER BY id DESC LIMIT 1 OFFSET {})",
                  in_sql(now), kWaitingMax));
  db_.execute(
      fmt::format("DELETE FROM messages WHERE state != 0 AND id <= "
                  "(SELECT id FROM messages ORDER BY id DESC LIMIT 1 OFFSET {})",
                  kRememberedMax));
}

std::vector<std::uint64_t> message_rows::due(instant now, std::size_t limit) {
  auto const reset = reset_after{due_};
  due_.bind(1, in_sql(now)).bind(2, static_cast<std::int64_t>(limit));
  auto out = std::vector<std::uint64_t>{};
  while (due_.step()) {
    out.push_back(static_cast<std::uint64_t>(due_.integer(0)));
  }
  return out;
}

std::optional<instant> message_rows::next_due() {
  auto const reset = reset_after{next_};
  return next_.step() ? std::optional{instant_in(next_, 0)} : std::nullopt;
}

due_message message_rows::find(std::uint64_t id) {
  auto const reset = reset_after{find_};
  find_.bind(1, static_cast<std::int64_t>(id));
  if (!find_.step()) {
    throw corrupt_bytes{"a message that is not there"};
  }
  return {.channel = std::string{find_.text(0)},
          .told_at = instant_in(find_, 1),
          .what = notice_in(find_.text(2), find_.blob(3))};
}

std::vector<sent_message> message_rows::latest(std::size_t limit) {
  auto const reset = reset_after{latest_};
  latest_.bind(1, static_cast<std::int64_t>(limit));
  auto out = std::vector<sent_message>{};
  while (latest_.step()) {
    out.push_back({.id = static_cast<std::uint64_t>(latest_.integer(0)),
                   .channel = std::string{latest_.text(1)},
                   .what = event_named(latest_.text(2)).value_or(event::test),
                   .title = std::string{latest_.text(3)},
                   .state = static_cast<message_state>(latest_.integer(4)),
                   .attempts = static_cast<std::uint32_t>(latest_.integer(5)),
                   .said = std::string{latest_.text(6)},
                   .told_at = instant_in(latest_, 7),
                   .next_at = instant_in(latest_, 8)});
  }
  return out;
}

}  // namespace chepiao::channels
