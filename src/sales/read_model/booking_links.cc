#include "sales/read_model/booking_links.h"

#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

void link_stored_changes(sql::connection& db) {
  auto links = booking_links{db};
  auto order = order_record{};
  for (auto rows = db.prepare("SELECT form FROM orders ORDER BY order_no"); rows.step();) {
    unpack_order(rows.blob(0), order);
    if (order.replaces.empty()) {
      continue;
    }
    links.add(order.id, stored_exchange(order.replaces).order);
    if (order.status == order_status::cancelled || order.status == order_status::expired) {
      links.abandon(order.id);
    }
  }
}

}  // namespace

booking_links::booking_links(sql::connection& db)
    : add_{db.prepare("INSERT INTO booking_links (id, booking) VALUES (?, ?)")},
      abandon_{db.prepare("UPDATE booking_links SET abandoned = 1 WHERE id = ?")},
      booking_{db.prepare("SELECT booking FROM booking_links WHERE id = ?")},
      changes_{
          db.prepare("SELECT id, link_no FROM booking_links WHERE booking = ?1 AND abandoned = 0"
                     " UNION SELECT id, link_no FROM booking_links WHERE id = ?2"
                     " UNION SELECT * FROM (SELECT id, link_no FROM booking_links"
                     "  WHERE booking = ?1 AND abandoned = 1 ORDER BY link_no DESC LIMIT ?3)"
                     " ORDER BY link_no")} {}

void booking_links::add(order_id change, order_id replaced) {
  fill(add_, key_of(change), key_of(booking_of(replaced))).run();
}

void booking_links::abandon(order_id change) {
  fill(abandon_, key_of(change)).run();
}

order_id booking_links::booking_of(order_id order) {
  auto const key = key_of(order);
  auto const reset = reset_after{booking_};
  return fill(booking_, key).step() ? order_of(booking_.blob(0)) : order;
}

std::vector<order_id> booking_links::orders_with(order_id member, std::size_t abandoned_max) {
  auto out = std::vector{booking_of(member)};
  auto const booking_key = key_of(out.front());
  auto const member_key = key_of(member);
  auto const reset = reset_after{changes_};
  for (fill(changes_, booking_key, member_key, abandoned_max); changes_.step();) {
    out.push_back(order_of(changes_.blob(0)));
  }
  return out;
}

void link_old_orders(sql::connection& db) {
  if (db.query_text("SELECT name FROM sqlite_schema WHERE name = 'links_pending'").empty()) {
    return;
  }
  auto work = transaction{db};
  try {
    link_stored_changes(db);
  } catch (corrupt_bytes const& e) {
    throw unusable_database{e.what()};  // so that the store is rebuilt from the journal
  }
  db.execute("DROP TABLE links_pending");
  work.commit();
}

}  // namespace chepiao
