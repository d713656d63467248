#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "platform/db/sql.h"
#include "platform/db/transaction.h"
#include "sales/read_model/order_record.h"

namespace chepiao {

// Lookups in the orders of store.db. One thread at a time. Throws sql::error, corrupt_bytes.
class order_record_table {
 public:
  explicit order_record_table(sql::connection&);

  // All queries of the connection see the same commit while the result lives. Not nested.
  [[nodiscard]] reset_after snapshot();

  // Reads an order into `out` and returns its number; nothing if there is no such order.
  std::optional<std::int64_t> find(order_id, order_record& out);
  // The number of the account's latest order; 0 if it has none.
  std::int64_t latest_of(account_id);
  // Visits the order of this number and the earlier ones of its account, latest first, until
  // `visit` returns false.
  void visit_back_from(std::int64_t number, std::function<bool(order_record const&)> const& visit);

 private:
  sql::statement by_id_;
  sql::statement by_number_;
  sql::statement latest_;
  sql::statement any_row_;
};

}  // namespace chepiao
