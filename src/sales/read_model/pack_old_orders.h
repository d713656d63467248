#pragma once

#include "platform/db/sql.h"

namespace chepiao {

// The second half of migration 8 of store.db, which SQL cannot express: moves the rows of the
// tables unpacked_orders, tickets and money into `orders`, and drops those tables. One transaction;
// does nothing once they are gone. Throws sql::error.
void pack_old_orders(sql::connection&);

}  // namespace chepiao
