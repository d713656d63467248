#pragma once

#include <cstdint>
#include <span>

#include "platform/db/sql.h"
#include "sales/event/record.h"
#include "sales/read_model/outside_step.h"

namespace chepiao {

// The fold of the journal into the order store's booking steps, within the caller's transaction.
// Throws sql::error.
class step_fold {
 public:
  explicit step_fold(sql::connection&);

  void fold(std::uint64_t seq, std::span<record const> row);

 private:
  void on(record const&, auto const&) {}
  void on(record const&, order_reserved const&);
  void on(record const&, tickets_changed const&);
  void on(record const&, order_cancelled const&);
  void on(record const&, order_expired const&);
  void on(record const&, order_ticketed const&);
  void on(record const&, tickets_refunded const&);
  void on(record const&, card_refunded const&);
  void on(record const&, fee_returned const&);
  void on(record const&, tickets_compensated const&);
  void add(record const&, outside_step);
  void add_refund(record const&, refund_cause, outside_step);

  sql::statement insert_step_;
  sql::statement open_change_;
  sql::statement complete_change_;
  sql::statement close_change_;
  std::int64_t next_number_ = 0;
  std::span<event const> later_events_;  // of the record being folded
};

// What the discount_returned at the beginning of these events give back.
minor_units discounts_returned_next(std::span<event const>);

}  // namespace chepiao
