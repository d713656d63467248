#include "back_office/order_index/departure_orders.h"

#include "back_office/order_index/order_index_schema.h"
#include "back_office/reporting/key_index.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {

std::vector<departure_order> orders_of_departure(sql::connection& reporting, departure_id id) {
  auto query = reporting.prepare(
      "SELECT status, channel, high, low, checked_in FROM order_index"
      " WHERE order_no = ? AND status NOT IN (?, ?)");
  auto index = key_index_reader{reporting, kOrdersByDeparture};
  auto out = std::vector<departure_order>{};
  for (auto const number : index.numbers_of(departure_key(id))) {
    auto const reset = reset_after{query};
    if (fill(query, number, order_status::cancelled, order_status::expired).step()) {
      auto& each = out.emplace_back();
      read_row(query, each.status, each.channel, each.order.high, each.order.low);
      each.checked_in = ticket_mask::from_text(query.text(4));
    }
  }
  return out;
}

}  // namespace chepiao
