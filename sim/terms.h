#pragma once

#include <cstddef>
#include <cstdint>

#include "sales/offer/rules.h"
#include "sales/command/sale_limits.h"
#include "sim/quotas.h"

namespace chepiao::sim {

constexpr auto kStationsMax = std::size_t{32};

// What the seller decides by. It may change from one life of the process to the next; what was
// decided before must not change with it.
struct terms {
  sale_limits limits{};
  seat_policy policy = seat_policy::best_fit;
  std::int64_t minor_per_segment = 1000;  // for an adult; a child pays half; 1000 or 2000
  quota_terms quotas{};
  friend bool operator==(terms const& a, terms const& b) {
    return a.limits.hold_time == b.limits.hold_time &&
           a.limits.unpaid_orders_per_account_max == b.limits.unpaid_orders_per_account_max &&
           a.limits.open_orders_per_account_max == b.limits.open_orders_per_account_max &&
           a.limits.waitlist == b.limits.waitlist &&
           a.limits.key_lifetime == b.limits.key_lifetime &&
           a.limits.cancellations_per_day_max == b.limits.cancellations_per_day_max &&
           a.limits.standing_percent_max == b.limits.standing_percent_max &&
           a.limits.student_trips_per_year == b.limits.student_trips_per_year &&
           a.limits.student_trip_days == b.limits.student_trip_days &&
           a.limits.children == b.limits.children && a.limits.sale_times == b.limits.sale_times &&
           a.policy == b.policy && a.minor_per_segment == b.minor_per_segment &&
           a.quotas == b.quotas;
  }
};

}  // namespace chepiao::sim
