#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/event/record.h"

namespace chepiao {

// An order that holds, held or waited for a place on a departure.
struct departure_order {
  order_id order;
  order_status status{};
  sales_channel channel{};
  ticket_mask checked_in{};  // passed a gate
};

// Those of one departure, open or past, oldest first, from the reporting store. Cancelled and
// expired orders are left out. Orders sold under an id that this departure succeeded are included,
// so compare each ticket's own departure.
std::vector<departure_order> orders_of_departure(sql::connection& reporting, departure_id);

}  // namespace chepiao
