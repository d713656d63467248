#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"

// Queries of the report sums for the dashboard. The connection is one of reporting_store::read().
// Their cost does not depend on the number of orders.

namespace chepiao::reports {

// The figures of the same names in the sales report.
struct sales_sum {
  std::int64_t tickets = 0;
  std::int64_t orders = 0;
  std::int64_t refunded_tickets = 0;
  minor_units revenue{};
  minor_units refunded{};
};

// Every time zone's hours and days begin on a quarter of an hour.
constexpr auto kQuarterHour = milliseconds{std::chrono::minutes{15}};

struct quarter_sales {
  instant begins_at{};
  sales_sum sum;
};

// The quarters of an hour that begin in [from, until) and had a sale, change or refund; earliest
// first.
std::vector<quarter_sales> sales_by_quarter(sql::connection&,
                                            currency,
                                            instant from,
                                            instant until);

// Whether anything was ever sold for money.
bool has_revenue(sql::connection&);

}  // namespace chepiao::reports
