#pragma once

#include <cstdint>

#include "back_office/reporting/sum_table.h"
#include "back_office/reports/day_amounts.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "sales/event/event.h"

namespace chepiao::reports {

inline constexpr auto kDaySumsSchema = R"sql(
CREATE TABLE sales_days (
  day                  INTEGER NOT NULL,
  currency             TEXT    NOT NULL,
  channel              INTEGER NOT NULL,
  method               INTEGER NOT NULL,
  place_class          INTEGER NOT NULL,
  cause                INTEGER NOT NULL,  -- of a refund
  orders               INTEGER NOT NULL,
  sold_tickets         INTEGER NOT NULL,
  refunded_tickets     INTEGER NOT NULL,
  changed_tickets      INTEGER NOT NULL,
  replacement_tickets  INTEGER NOT NULL,
  gross                INTEGER NOT NULL,
  change_difference    INTEGER NOT NULL,
  refunded             INTEGER NOT NULL,
  refund_fees          INTEGER NOT NULL,
  change_fees          INTEGER NOT NULL,
  reversals            INTEGER NOT NULL,
  late_payments        INTEGER NOT NULL,
  PRIMARY KEY (day, currency, channel, method, place_class, cause)
) STRICT, WITHOUT ROWID;
CREATE TABLE sales_quarters (
  currency          TEXT    NOT NULL,
  begins_at         INTEGER NOT NULL,
  tickets           INTEGER NOT NULL,
  orders            INTEGER NOT NULL,
  refunded_tickets  INTEGER NOT NULL,
  revenue           INTEGER NOT NULL,
  refunded          INTEGER NOT NULL,
  PRIMARY KEY (currency, begins_at)
) STRICT, WITHOUT ROWID;
)sql";

struct event_time {
  instant at{};
  service_day day;  // in the operator's zone
};

// What an amount is booked under.
struct sales_key {
  currency money;
  sales_channel channel{};
  payment_method method{};
  int place_class = kNoGroup;
  int cause = kNoGroup;
};

// The part of the fold that sums tickets and money by day and by quarter of an hour.
class day_sums {
 public:
  explicit day_sums(sql::connection&);

  void add(event_time const&, sales_key const&, day_amounts const&);
  void flush();

 private:
  sum_table<kAmountColumns.size(), std::int32_t, currency, sales_channel, payment_method, int, int>
      days_;
  sum_table<5, currency, instant> quarters_;
};

}  // namespace chepiao::reports
