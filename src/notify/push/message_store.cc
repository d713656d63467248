#include "notify/push/message_store.h"

#include <chrono>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"

namespace chepiao::channels {
namespace {

// The seats are gone after a day. A retry at exactly that time is still made.
constexpr auto kMessageLifetime = std::chrono::days{1} + milliseconds{1};
constexpr auto kUnknownEvent = std::uint8_t{255};

std::vector<std::byte> store_plain(std::string_view plain, std::uint64_t /*row*/) {
  auto const bytes = std::as_bytes(std::span{plain});
  return {bytes.begin(), bytes.end()};
}

std::string load_plain(std::span<std::byte const> stored, std::uint64_t /*row*/) {
  return {reinterpret_cast<char const*>(stored.data()), stored.size()};
}

// Ids and times are kept: receivers recognise a repeated message by them.
void copy_version_1_rows(outbound::letter_rows& rows) {
  auto old = rows.connection().prepare(
      "SELECT id, event, state, told_at, next_at, attempts, content, channel, said, title "
      "FROM messages");
  while (old.step()) {
    auto const id = static_cast<std::uint64_t>(old.integer(0));
    auto const what = event_named(old.text(1));
    auto const posted_at = instant{milliseconds{old.integer(3)}};
    auto const content = old.blob(6);
    auto const trace = outbound::letter_trace{.to = std::string{old.text(7)},
                                              .said = std::string{old.text(8)},
                                              .title = std::string{old.text(9)}};
    rows.put({.id = id,
              .kind = what ? std::to_underlying(*what) : kUnknownEvent,
              .state = static_cast<outbound::letter_state>(old.integer(2)),
              .is_urgent = true,
              .posted_at = posted_at,
              .next_at = instant{milliseconds{old.integer(4)}},
              .give_up_at = posted_at + kMessageLifetime,
              .attempts = static_cast<std::uint32_t>(old.integer(5)),
              .content = {content.begin(), content.end()},
              .trace = store_plain(outbound::bytes_of(trace), id)});
  }
}

bool has_version_1_table(sql::connection& db) {
  return !db.query_text("SELECT name FROM sqlite_schema WHERE name = 'messages'").empty();
}

}  // namespace

outbound::letter_rows open_message_store(std::filesystem::path const& file) {
  auto const tables = outbound::letter_tables();
  auto const order_columns = outbound::letter_order_columns();
  auto rows = outbound::letter_rows{
      open_database(file, durability::every_commit, {{1, ""}, {2, tables}, {3, order_columns}})};
  // Decided by the table, not the version, so that a crash after the upgrade loses nothing.
  // Under the write lock, because another process may be converting the same file.
  if (auto conversion = transaction{rows.connection()}; has_version_1_table(rows.connection())) {
    copy_version_1_rows(rows);
    rows.connection().execute("DROP TABLE messages");
    conversion.commit();
  }
  return rows;
}

outbound::letter_seal plaintext_seal() {
  return {.seal = store_plain, .open = load_plain};
}

outbound::new_message encode_notice(notice const& what,
                                    std::string channel,
                                    std::string title,
                                    instant now) {
  auto out = byte_writer{};
  out.put(static_cast<std::uint32_t>(what.facts.size()));
  for (auto const& [name, fact] : what.facts) {
    out.put_text(name);
    out.put_text(fact);
  }
  out.put_blob(what.picture);
  return {.kind = std::to_underlying(what.what),
          .is_urgent = true,
          .give_up_at = now + kMessageLifetime,
          .content = load_plain(out.bytes(), 0),
          .trace = {.to = std::move(channel), .said = {}, .title = std::move(title)}};
}

notice decode_notice(outbound::letter_row const& row, std::string_view content) {
  auto out = notice{.what = stored_event(row)};
  if (std::to_underlying(out.what) != row.kind) {
    throw corrupt_bytes{"a message about an event that is not known"};
  }
  auto in = byte_reader{std::as_bytes(std::span{content})};
  for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
    auto name = std::string{in.get_text()};
    out.facts[std::move(name)] = in.get_text();
  }
  auto const picture = in.get_blob();
  out.picture.assign(picture.begin(), picture.end());
  return out;
}

event stored_event(outbound::letter_row const& row) {
  return row.kind <= std::to_underlying(kLastEvent) ? static_cast<event>(row.kind) : event::test;
}

}  // namespace chepiao::channels
