#include "back_office/order_notes/correction_log.h"

#include "back_office/records/back_office_db.h"
#include "platform/db/values.h"

namespace chepiao {

void record_correction(back_office_db& records, order_id order, order_correction const& made) {
  records.write([&](sql::connection& db) {
    run_once(db,
             "INSERT INTO order_corrections (order_id, staff, at, tickets, more_tickets)"
             " VALUES (?, ?, ?, ?, ?)",
             to_text(order), made.staff, made.at, made.tickets.words[0],
             made.tickets & ~ticket_mask::first(ticket_mask::kWordBits));
  });
}

std::vector<order_correction> corrections_of(back_office_db& records, order_id order) {
  return records.read([&](sql::connection& db) {
    auto query = db.prepare(
        "SELECT staff, at, tickets, more_tickets FROM order_corrections WHERE order_id = ?"
        " ORDER BY staff = 0, correction_no DESC LIMIT 100");
    auto out = std::vector<order_correction>{};
    for (fill(query, to_text(order)); query.step();) {
      auto& each = out.emplace_back();
      read_row(query, each.staff, each.at, each.tickets.words[0]);
      each.tickets |= ticket_mask::from_text(query.text(3));
    }
    return out;
  });
}

std::size_t corrections_by_buyer(back_office_db& records, order_id order) {
  return records.read([&](sql::connection& db) {
    auto query =
        db.prepare("SELECT count(*) FROM order_corrections WHERE order_id = ? AND staff = 0");
    fill(query, to_text(order));
    return query.step() ? static_cast<std::size_t>(query.integer(0)) : std::size_t{0};
  });
}

}  // namespace chepiao
