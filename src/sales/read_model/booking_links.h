#pragma once

#include <cstddef>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

// The table of store.db that links each change or move to the first order of its booking. A first
// order has no row, so a sale writes nothing here. One thread at a time. Throws sql::error.
class booking_links {
 public:
  explicit booking_links(sql::connection&);

  // `change` joins the booking of `replaced`.
  void add(order_id change, order_id replaced);
  // The change ended unpaid.
  void abandon(order_id change);

  // An order without a link is its own booking.
  order_id booking_of(order_id);
  // All orders of the booking of `member`, oldest first. Of its abandoned changes, only the latest
  // `abandoned_max` and `member` itself.
  std::vector<order_id> orders_with(order_id member, std::size_t abandoned_max);

 private:
  sql::statement add_;
  sql::statement abandon_;
  sql::statement booking_;
  sql::statement changes_;
};

// The second half of migration 9, which SQL cannot express: links the changes that an earlier
// release stored. One transaction; does nothing a second time. Throws sql::error,
// unusable_database.
void link_old_orders(sql::connection&);

}  // namespace chepiao
