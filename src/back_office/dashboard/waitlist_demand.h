#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "back_office/reporting/reporting_fold.h"
#include "platform/base/ids.h"
#include "platform/base/service_day.h"
#include "platform/db/sql.h"

namespace chepiao {

// Waitlist orders whose deposit is paid, and the passengers in them.
struct waiting_count {
  std::int64_t orders = 0;
  std::int64_t passengers = 0;
  friend bool operator==(waiting_count const&, waiting_count const&) = default;
};

// The fold that keeps the size of the waitlist. The sums of the departures board cannot be added up
// for this, because an order counts there for each departure that it accepts.
fold_definition waitlist_total_fold();

waiting_count total_waiting(sql::connection& reporting);
// The departures from this day on with the most waiting passengers, by the board's tables.
std::vector<departure_id> most_waitlisted(sql::connection& reporting,
                                          service_day from,
                                          std::size_t limit);

}  // namespace chepiao
