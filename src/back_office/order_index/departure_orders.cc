#include "back_office/order_index/departure_orders.h"

#include "back_office/order_index/order_index_schema.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {

std::vector<departure_order> orders_of_departure(sql::connection& reporting, departure_id id) {
  auto query = reporting.prepare(
      "SELECT status, channel, checked_in, id FROM order_departures d"
      " CROSS JOIN order_index USING (order_no)"
      " WHERE departure = ? AND status NOT IN (?, ?) ORDER BY d.order_no");
  fill(query, departure_key(id), order_status::cancelled, order_status::expired);
  auto out = std::vector<departure_order>{};
  while (query.step()) {
    auto& each = out.emplace_back(departure_order{.order = order_of(query.blob(3))});
    read_row(query, each.status, each.channel, each.checked_in);
  }
  return out;
}

}  // namespace chepiao
