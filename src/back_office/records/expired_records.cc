#include "back_office/records/expired_records.h"

#include <algorithm>

#include "back_office/records/back_office_db.h"
#include "platform/base/ids.h"
#include "platform/db/values.h"

namespace chepiao {

expiry_result delete_expired_order_records(back_office_db& records, expiry_request const& request) {
  // An id begins with its time (rng::next_order_id), and only the ids have indexes.
  auto const cutoff_ms = std::max<std::int64_t>(request.cutoff.time_since_epoch().count(), 0);
  auto const first_kept = to_text(order_id{.high = static_cast<std::uint64_t>(cutoff_ms) << 16U});
  return records.write([&](sql::connection& db) {
    auto deleted = std::int64_t{0};
    for (auto const* const statement :
         {"DELETE FROM order_notes WHERE note_no IN"
          " (SELECT note_no FROM order_notes WHERE order_id < ?1 AND at < ?2 LIMIT ?3)",
          "DELETE FROM order_corrections WHERE correction_no IN"
          " (SELECT correction_no FROM order_corrections WHERE order_id < ?1 AND at < ?2 LIMIT ?3)",
          "DELETE FROM refused_check_ins WHERE (order_id, ticket) IN (SELECT order_id, ticket"
          " FROM refused_check_ins WHERE order_id < ?1 AND seen_at < ?2 LIMIT ?3)",
          "DELETE FROM compensation_claims WHERE claim_no IN"
          " (SELECT claim_no FROM compensation_claims WHERE booking < ?1 AND at < ?2 LIMIT ?3)",
          "DELETE FROM order_resends WHERE (staff, request) IN"
          " (SELECT staff, request FROM order_resends WHERE order_id < ?1 AND at < ?2 LIMIT ?3)"}) {
      run_once(db, statement, first_kept, request.cutoff, request.limit);
      deleted += db.changes();
    }
    run_once(db,
             "DELETE FROM staff_commands WHERE (order_id, seq) IN"
             " (SELECT order_id, seq FROM staff_commands WHERE order_id < ? LIMIT ?)",
             first_kept, request.limit);
    deleted += db.changes();
    run_once(db,
             "DELETE FROM no_shows WHERE ticket_id IN"
             " (SELECT ticket_id FROM no_shows WHERE ticket_id < ? LIMIT ?)",
             first_kept, request.limit);
    deleted += db.changes();
    // One at a time, because each takes the rows of its bookings with it.
    run_once(db,
             "DELETE FROM departure_messages WHERE message_no IN"
             " (SELECT message_no FROM departure_messages WHERE at < ? LIMIT 1)",
             request.cutoff);
    deleted += db.changes();
    return deleted > 0 ? expiry_result{.deleted = deleted, .next = request.after} : expiry_result{};
  });
}

}  // namespace chepiao
