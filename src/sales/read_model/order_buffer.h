#pragma once

#include <memory>

#include "platform/db/sql.h"
#include "sales/read_model/order_record.h"

namespace chepiao {

// Write buffer for the orders of store.db, within the caller's transaction. An order is written
// once per flush however often it changed, and each table in key order. Throws sql::error,
// corrupt_bytes.
class order_buffer {
 public:
  explicit order_buffer(sql::connection&);
  ~order_buffer();
  order_buffer(order_buffer const&) = delete;
  order_buffer& operator=(order_buffer const&) = delete;

  // The row that these return may be changed until the next call of any method. add() numbers an
  // empty order and makes it the account's latest; find() gives null for an unknown order.
  order_record& add(order_id, account_id);
  order_record* find(order_id);

  // Also throws if an added order existed already.
  void flush();
  // After a transaction that was rolled back.
  void discard();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
