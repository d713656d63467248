#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "back_office/order_index/timeline.h"
#include "platform/db/bulk_insert.h"
#include "platform/db/sql.h"
#include "sales/event/record.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {

// A row of the table order_index.
struct order_index_row {
  std::int64_t number = 0;
  order_id id;
  instant created_at{};
  account_id account{};
  sales_channel channel{};
  std::optional<order_id> replaces{};
  std::uint64_t replaced_tickets = 0;
  minor_units change_fee{};
  bool extras_only = false;
  // The members below change.
  order_status status{};
  minor_units total{};             // while it waits: the deposit
  std::uint64_t live_tickets = 0;  // bit i: ticket i is neither refunded nor changed
  bool was_changed = false;
  std::uint64_t checked_in = 0;
  std::int64_t entries = 0;  // of its timeline
  minor_units redeemed{};    // of vouchers
};

// A row of the table order_payments.
struct indexed_payment {
  order_id order;
  payment_method method{};
  minor_units amount{};
};

// Write buffer of the order index. An order that is held and paid within one transaction is written
// once, and rows with random keys are written in key order.
class order_index_writer {
 public:
  explicit order_index_writer(sql::connection&);

  // The rows that these return may be changed until the next flush. add() numbers the row; find()
  // gives null for an unknown order.
  order_index_row& add(order_index_row const&);
  order_index_row* find(order_id);

  void append(order_index_row&, timeline_entry const&);
  void link(order_index_row const&, departure_id);
  void link(order_index_row const&, passenger_id);
  // The orders of the first departure become those of the second too.
  void copy_links(departure_id from, departure_id to);

  void put_payment(payment_id, indexed_payment const&);
  std::optional<indexed_payment> find_payment(payment_id);

  void flush();

 private:
  using link_rows = std::vector<std::pair<std::int64_t, std::int64_t>>;  // key, order number
  struct entry_row {
    std::int64_t order_no = 0;
    std::int64_t entry_no = 0;
    timeline_entry entry;
    std::optional<order_key> other;  // entry.other, kept alive for the insert
  };

  void write_orders();
  void write_entries();
  static void write(link_rows&, sql::bulk_insert&);

  sql::bulk_insert insert_order_;
  sql::statement update_order_;
  sql::statement select_order_;
  sql::bulk_insert insert_entry_;
  sql::bulk_insert insert_departure_;
  sql::statement copy_departure_;
  sql::bulk_insert insert_passenger_;
  sql::statement put_payment_;
  sql::statement select_payment_;

  std::int64_t last_written_ = 0;  // order numbers
  std::int64_t last_added_ = 0;
  std::deque<order_index_row> rows_;
  std::unordered_map<order_id, order_index_row*> rows_by_id_;
  std::vector<entry_row> entries_;
  link_rows departures_;
  link_rows passengers_;
};

}  // namespace chepiao
