#pragma once

#include <cstdint>

#include "back_office/reporting/sum_table.h"
#include "back_office/reports/journey_sums.h"
#include "back_office/reports/order_states.h"

namespace chepiao::reports {

inline constexpr auto kWaitlistSchema = R"sql(
-- Passengers by the day on which they joined the waitlist, and what has become of them.
CREATE TABLE waitlist_days (
  day             INTEGER PRIMARY KEY,
  requested       INTEGER NOT NULL,
  served          INTEGER NOT NULL,
  expired         INTEGER NOT NULL,
  withdrawn       INTEGER NOT NULL
) STRICT;
)sql";

enum class waitlist_outcome : std::uint8_t { served, expired, withdrawn };

// The part of the fold that counts paid waitlist orders, each under its first choice. The methods
// that take an order do nothing for one that does not wait.
class waitlist_sums {
 public:
  waitlist_sums(sql::connection&, journey_sums&);

  void join(order_state&, service_day);
  void leave(order_state&, waitlist_outcome);
  void flush() { days_.flush(); }

 private:
  journey_sums& journeys_;
  sum_table<4, std::int32_t> days_;
};

}  // namespace chepiao::reports
