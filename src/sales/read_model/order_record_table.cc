#include "sales/read_model/order_record_table.h"

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao {

order_record_table::order_record_table(sql::connection& db)
    : by_id_{db.prepare("SELECT order_no, form FROM order_ids JOIN orders USING (order_no)"
                        " WHERE high = ? AND low = ?")},
      by_number_{db.prepare("SELECT form FROM orders WHERE order_no = ?")},
      latest_{db.prepare("SELECT order_no FROM latest_orders WHERE account = ?")},
      any_row_{db.prepare("SELECT seq FROM applied")} {}

// SQLite keeps a read transaction open while any query has a row pending.
reset_after order_record_table::snapshot() {
  any_row_.step();
  return reset_after{any_row_};
}

std::optional<std::int64_t> order_record_table::find(order_id id, order_record& out) {
  auto const reset = reset_after{by_id_};
  if (!fill(by_id_, id.high, id.low).step()) {
    return std::nullopt;
  }
  unpack_order(by_id_.blob(1), out);
  return by_id_.integer(0);
}

std::int64_t order_record_table::latest_of(account_id account) {
  auto const reset = reset_after{latest_};
  return fill(latest_, account).step() ? latest_.integer(0) : 0;
}

void order_record_table::visit_back_from(std::int64_t number,
                                         std::function<bool(order_record const&)> const& visit) {
  auto row = order_record{};
  while (number != 0) {
    auto const reset = reset_after{by_number_};
    auto const is_stored = by_number_.bind(1, number).step();
    if (is_stored) {
      unpack_order(by_number_.blob(0), row);
    }
    if (!is_stored || row.previous >= number) {
      throw corrupt_bytes{"the list of an account's orders is damaged"};
    }
    number = row.previous;
    if (!visit(row)) {
      return;
    }
  }
}

}  // namespace chepiao
