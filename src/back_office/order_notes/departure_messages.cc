#include "back_office/order_notes/departure_messages.h"

#include <chrono>

#include "back_office/order_notes/refusals.h"
#include "back_office/order_notes/staff_note_keys.h"
#include "back_office/records/back_office_db.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

cell departure_message_cell(std::int64_t number) {
  return {"departure_messages.text", static_cast<std::uint64_t>(number)};
}

}  // namespace

departure_messages::departure_messages(back_office_db& db, identity const& accounts, rng& random)
    : db_{db}, cipher_{staff_note_keys(accounts), random} {}

result<std::optional<departure_messages::progress>> departure_messages::find(
    departure_message const& message, std::string_view key) const {
  auto const request = sha256_of(bytes_of(key));
  return db_.read([&](sql::connection& db) -> result<std::optional<progress>> {
    auto row = db.prepare(
        "SELECT message_no, is_complete, departure, text FROM departure_messages"
        " WHERE staff = ? AND request = ?");
    if (!fill(row, message.staff, request).step()) return std::nullopt;
    auto out = progress{};
    read_row(row, out.number, out.is_complete);
    if (row.text(2) != to_text(message.departure) ||
        cipher_.open(row.blob(3), departure_message_cell(out.number)) != message.text) {
      return refuse(refusal_code::idempotency_key_reused);
    }
    auto queued = db.prepare("SELECT booking FROM message_bookings WHERE message_no = ?");
    for (fill(queued, out.number); queued.step();) {
      out.bookings.insert(parse_order_id(queued.text(0)).value_or(order_id{}));
    }
    return out;
  });
}

result<departure_messages::progress> departure_messages::add(departure_message const& message,
                                                             std::string_view key) {
  auto const request = sha256_of(bytes_of(key));
  auto const departure = to_text(message.departure);
  return db_.write([&](sql::connection& db) -> result<progress> {
    auto recent =
        db.prepare("SELECT count(*) FROM departure_messages WHERE at > ? AND departure = ?");
    auto const since = instant{message.at - std::chrono::days{1}};
    if (fill(recent, since, departure).step() && recent.integer(0) >= kPerDayMax) {
      return refuse(refusal_code::too_many_messages);
    }
    // The ciphertext is bound to the row's number, so the row comes first.
    auto added = db.prepare(
        "INSERT INTO departure_messages (departure, staff, at, request, is_complete, text)"
        " VALUES (?, ?, ?, ?, 0, x'') RETURNING message_no");
    fill(added, departure, message.staff, message.at, request).step();
    auto const number = added.integer(0);
    added.run();
    run_once(db, "UPDATE departure_messages SET text = ? WHERE message_no = ?",
             cipher_.seal(message.text, departure_message_cell(number)), number);
    return progress{.number = number};
  });
}

void departure_messages::record_queued(std::int64_t number,
                                       std::span<order_id const> bookings,
                                       bool is_complete) {
  db_.write([&](sql::connection& db) {
    for (auto const booking : bookings) {
      run_once(db, "INSERT INTO message_bookings VALUES (?, ?)", number, to_text(booking));
    }
    run_once(db, "UPDATE departure_messages SET is_complete = ? WHERE message_no = ?", is_complete,
             number);
  });
}

std::vector<departure_message> departure_messages::of_booking(order_id booking) const {
  return db_.read([&](sql::connection& db) {
    auto row = db.prepare(
        "SELECT staff, at, departure, message_no, text FROM message_bookings"
        " JOIN departure_messages USING (message_no)"
        " WHERE booking = ? ORDER BY message_no DESC LIMIT 100");
    auto out = std::vector<departure_message>{};
    for (fill(row, to_text(booking)); row.step();) {
      auto& each = out.emplace_back();
      read_row(row, each.staff, each.at);
      each.departure = parse_departure_id(row.text(2)).value_or(departure_id{});
      try {
        each.text = cipher_.open(row.blob(4), departure_message_cell(row.integer(3)));
      } catch (corrupt_bytes const& e) {
        report_failure("reading a message to passengers", e);
      }
    }
    return out;
  });
}

}  // namespace chepiao
