#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "notify/outbox/letter.h"
#include "notify/outbox/letter_rows.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

// The passengers whom staff have to call. News of a disruption enters this table of outbox.db with
// its message, and leaves it when that is delivered. So the list has whatever did not arrive,
// whatever the cause, and whoever made the change. These throw sql::error.

namespace chepiao::outbound {

// A booking has one for each departure, with the latest news.
struct passenger_call {
  std::int64_t id = 0;  // differs for later news
  order_id booking;
  departure_id departure;
  letter_kind news{};
  instant written_at{};
  instant ends_at{};  // the arrival, after which a call is of no use
};

inline constexpr auto kCallTable = R"sql(
CREATE TABLE calls (
  id         INTEGER PRIMARY KEY,
  booking    TEXT    NOT NULL,
  departure  TEXT    NOT NULL,
  news       INTEGER NOT NULL,
  letter     INTEGER NOT NULL,
  written_at INTEGER NOT NULL,
  due_at     INTEGER NOT NULL,
  ends_at    INTEGER NOT NULL
) STRICT;
CREATE INDEX calls_by_booking ON calls (booking);
CREATE INDEX calls_by_letter ON calls (letter);
CREATE INDEX calls_by_end ON calls (ends_at, due_at);
)sql";

// `letter` is the message with the news. Without one, the call is due at once.
void add_call(sql::connection&, passenger_call const&, std::optional<std::uint64_t> letter);
// For a message that has been sent or has failed.
void settle_calls(sql::connection&, letter_row const&, instant now);
void remove_call(sql::connection&, std::int64_t id);
void remove_ended_calls(sql::connection&, instant now);
// The earliest arrival first.
std::vector<passenger_call> due_calls(sql::connection&, instant now, std::size_t limit);

}  // namespace chepiao::outbound
