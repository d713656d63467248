#include "back_office/order_notes/order_notes.h"

#include <utility>

#include "back_office/order_notes/refusals.h"
#include "back_office/order_notes/staff_note_keys.h"
#include "back_office/records/back_office_db.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

cell note_cell(std::int64_t id) {
  return {"order_notes.text", static_cast<std::uint64_t>(id)};
}

template <typename... Values>
std::vector<order_note> notes_where(sql::connection& db,
                                    cipher const& keys,
                                    std::string const& condition,
                                    Values const&... values) {
  auto query = db.prepare("SELECT note_no, staff, at, order_id, text FROM order_notes WHERE " +
                          condition + " ORDER BY note_no");
  auto out = std::vector<order_note>{};
  for (fill(query, values...); query.step();) {
    auto& note = out.emplace_back();
    read_row(query, note.id, note.staff, note.at);
    note.order = parse_order_id(query.text(3)).value_or(order_id{});
    try {
      note.text = keys.open(query.blob(4), note_cell(note.id));
    } catch (corrupt_bytes const&) {
      note.text.clear();  // one damaged note must not hide the others
    }
  }
  return out;
}

// Deleted text is overwritten in the file, but the log keeps the old pages until it is truncated.
template <typename... Values>
bool delete_notes(back_office_db& records, std::string const& condition, Values const&... values) {
  auto const is_deleted = records.write([&](sql::connection& db) {
    db.query_text("PRAGMA secure_delete = ON");
    run_once(db, "DELETE FROM order_notes WHERE " + condition, values...);
    return db.changes() > 0;
  });
  if (is_deleted) {
    records.read([](sql::connection& db) { db.query_text("PRAGMA wal_checkpoint(TRUNCATE)"); });
  }
  return is_deleted;
}

}  // namespace

order_notes::order_notes(back_office_db& db, identity const& accounts, rng& random)
    : db_{db}, cipher_{staff_note_keys(accounts), random} {}

result<order_note> order_notes::add(order_note note,
                                    account_id customer,
                                    std::string_view idempotency_key) {
  auto const request = sha256_of(bytes_of(idempotency_key));
  auto const order = to_text(note.order);
  return db_.write([&](sql::connection& db) -> result<order_note> {
    auto earlier = notes_where(db, cipher_, "staff = ? AND request = ?", note.staff, request);
    if (!earlier.empty()) {
      if (earlier.front().order != note.order || earlier.front().text != note.text) {
        return refuse(refusal_code::idempotency_key_reused);
      }
      return std::move(earlier.front());
    }
    auto count = db.prepare("SELECT count(*) FROM order_notes WHERE order_id = ?");
    if (fill(count, order).step() && count.integer(0) >= kPerOrderMax) {
      return refuse(refusal_code::too_many_notes);
    }
    // The ciphertext is bound to the row's number, so the row comes first.
    auto added = db.prepare(
        "INSERT INTO order_notes (order_id, customer, staff, at, request, text) "
        "VALUES (?, ?, ?, ?, ?, x'') RETURNING note_no");
    fill(added, order, customer, note.staff, note.at, request).step();
    note.id = added.integer(0);
    added.run();
    run_once(db, "UPDATE order_notes SET text = ? WHERE note_no = ?",
             cipher_.seal(note.text, note_cell(note.id)), note.id);
    return std::move(note);
  });
}

result<void> order_notes::remove(order_id order, std::int64_t id) {
  if (!delete_notes(db_, "order_id = ? AND note_no = ?", to_text(order), id)) {
    return refuse(refusal_code::unknown_note);
  }
  return {};
}

std::vector<order_note> order_notes::of_order(order_id order) const {
  return db_.read([&](sql::connection& db) {
    return notes_where(db, cipher_, "order_id = ?", to_text(order));
  });
}

void order_notes::erase_customer(account_id customer) {
  delete_notes(db_, "customer = ?", customer);
}

}  // namespace chepiao
