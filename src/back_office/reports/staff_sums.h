#pragma once

#include <cstdint>
#include <optional>

#include "back_office/reporting/sum_table.h"
#include "back_office/reports/order_states.h"
#include "sales/event/record.h"

namespace chepiao::reports {

inline constexpr auto kStaffSchema = R"sql(
CREATE TABLE staff_days (
  currency  TEXT    NOT NULL,
  day       INTEGER NOT NULL,
  staff     INTEGER NOT NULL,
  voids     INTEGER NOT NULL,
  voided    INTEGER NOT NULL,
  waivers   INTEGER NOT NULL,
  waived    INTEGER NOT NULL,
  goodwill  INTEGER NOT NULL,
  PRIMARY KEY (currency, day, staff)
) STRICT, WITHOUT ROWID;
-- The journal has these as the buyer's. staff_commands in back_office.db says which a clerk made.
CREATE TABLE asked_refunds (
  currency  TEXT    NOT NULL,
  day       INTEGER NOT NULL,
  seq       INTEGER NOT NULL,
  order_low INTEGER NOT NULL,  -- the random half of the order's id
  amount    INTEGER NOT NULL,
  PRIMARY KEY (currency, day, seq, order_low)
) STRICT, WITHOUT ROWID;
)sql";

// The part of the fold that sums each employee's voids, refunds and goodwill.
class staff_sums {
 public:
  staff_sums(sql::connection&, order_states&);

  // Before the record changes the orders' states.
  void apply(std::uint64_t seq, service_day, record const&);
  void flush();

 private:
  struct decision {
    std::uint64_t seq = 0;
    service_day day;
    account_id staff{};  // of the void or waiver so far in the record
    bool is_void = false;
    std::optional<currency> recalled_in{};  // of an order that has no state yet
  };

  // None for an order that the sums leave out.
  std::optional<currency> currency_of(decision const&, order_id);
  void add_refund(decision const&, order_id, minor_units, std::int64_t refunds);
  void add_goodwill(decision const&, account_id staff, currency, minor_units);

  order_states& orders_;
  sum_table<5, currency, std::int32_t, account_id> days_;
  sum_table<1, currency, std::int32_t, std::int64_t, std::int64_t> asked_;
};

}  // namespace chepiao::reports
