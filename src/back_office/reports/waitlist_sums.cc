#include "back_office/reports/waitlist_sums.h"

namespace chepiao::reports {

waitlist_sums::waitlist_sums(sql::connection& db, journey_sums& journeys)
    : journeys_{journeys},
      days_{db, "waitlist_days", {"requested", "served", "expired", "withdrawn"}} {}

void waitlist_sums::join(order_state& order, service_day day) {
  if (!order.waits) {
    return;
  }
  auto& request = *order.waits;
  auto const passengers = std::int64_t{request.passengers};
  request.joined_on = day;
  days_.add({day.days}, {passengers, 0, 0, 0});
  journeys_.add_waitlist(request.first_choice, day, {passengers, passengers, passengers});
}

void waitlist_sums::leave(order_state& order, waitlist_outcome outcome) {
  auto request = std::exchange(order.waits, std::nullopt);
  if (!request || !request->joined_on) {
    return;
  }
  auto const day = *request->joined_on;
  auto const passengers = std::int64_t{request->passengers};
  auto const those = [&](waitlist_outcome that) { return outcome == that ? passengers : 0; };
  auto const served = those(waitlist_outcome::served);
  days_.add({day.days},
            {0, served, those(waitlist_outcome::expired), those(waitlist_outcome::withdrawn)});
  journeys_.add_waitlist(request->first_choice, day, {-served, 0, -passengers});
}

}  // namespace chepiao::reports
