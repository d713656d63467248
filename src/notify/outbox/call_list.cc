#include "notify/outbox/call_list.h"

#include <chrono>
#include <string>

#include "platform/db/values.h"

namespace chepiao::outbound {
namespace {

// A message that waits for longer may wait for days, as when its provider is down.
constexpr auto kDeliveryTimeMax = std::chrono::minutes{15};

}  // namespace

void add_call(sql::connection& db,
              passenger_call const& call,
              std::optional<std::uint64_t> letter) {
  auto const booking = to_text(call.booking);
  auto const departure = to_text(call.departure);
  auto const due_at = instant{letter ? call.written_at + kDeliveryTimeMax : call.written_at};
  run_once(db, "DELETE FROM calls WHERE booking = ? AND departure = ?", booking, departure);
  if (call.ends_at <= call.written_at) return;
  run_once(db, "INSERT INTO calls VALUES (?, ?, ?, ?, ?, ?, ?, ?)", call.id, booking, departure,
           call.news, static_cast<std::int64_t>(letter.value_or(0)), call.written_at, due_at,
           call.ends_at);
}

void settle_calls(sql::connection& db, letter_row const& row, instant now) {
  if (!is_disruption(static_cast<letter_kind>(row.kind))) return;
  auto const letter = static_cast<std::int64_t>(row.id);
  if (row.state == letter_state::sent) {
    run_once(db, "DELETE FROM calls WHERE letter = ?", letter);
  } else {
    run_once(db, "UPDATE calls SET due_at = ? WHERE letter = ?", now, letter);
  }
}

void remove_call(sql::connection& db, std::int64_t id) {
  run_once(db, "DELETE FROM calls WHERE id = ?", id);
}

void remove_ended_calls(sql::connection& db, instant now) {
  run_once(db, "DELETE FROM calls WHERE ends_at <= ?", now);
}

std::vector<passenger_call> due_calls(sql::connection& db, instant now, std::size_t limit) {
  auto rows = db.prepare(
      "SELECT id, booking, departure, news, written_at, ends_at FROM calls"
      " WHERE ends_at > ?1 AND due_at <= ?1 ORDER BY ends_at, due_at, id LIMIT ?2");
  auto out = std::vector<passenger_call>{};
  for (fill(rows, now, static_cast<std::int64_t>(limit)); rows.step();) {
    out.push_back({.id = rows.integer(0),
                   .booking = parse_order_id(rows.text(1)).value(),
                   .departure = parse_departure_id(rows.text(2)).value(),
                   .news = value_at<letter_kind>(rows, 3),
                   .written_at = value_at<instant>(rows, 4),
                   .ends_at = value_at<instant>(rows, 5)});
  }
  return out;
}

}  // namespace chepiao::outbound
