#include "sales/offer/travel_order.h"

#include <utility>
#include <vector>

#include "sales/command/refusals.h"
#include "sales/journeys/connection.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/point_of_sale.h"

namespace chepiao {
namespace {

// In a round trip, the return begins with the leg that goes back to where the previous one began.
// If it takes another route, any leg may begin it.
bool may_begin_return(timetable const& schedule,
                      std::span<journey_leg const> legs,
                      std::size_t leg) {
  if (!starts_where_ends(schedule, legs.back(), legs.front())) return false;
  for (auto i = std::size_t{1}; i < legs.size(); ++i) {
    if (starts_where_ends(schedule, legs[i], legs[i - 1])) return i == leg;
  }
  return true;
}

}  // namespace

result<void> check_leg_follows(timetable const& schedule,
                               std::span<journey_leg const> legs,
                               std::size_t leg) {
  if (leg == 0 || sold_gap(legs[leg - 1], legs[leg]) >= milliseconds{0} ||
      !starts_where_ends(schedule, legs[leg - 1], legs[leg])) {
    return {};
  }
  return refuse(may_begin_return(schedule, legs, leg) ? refusal_code::return_before_outward
                                                      : refusal_code::connection_broken,
                leg_field{leg}("departure_id"));
}

result<void> check_travel_order(timetable const& schedule, std::span<leg_request const> requests) {
  auto legs = std::vector<journey_leg>{};
  for (auto const& each : requests) {
    auto const* const train = schedule.find(each.departure.service);
    if (train == nullptr || !schedule.runs(each.departure)) return {};
    auto route =
        ticket_route{.sold = leg_of(schedule, *train, each.departure.day, each.from, each.to)};
    legs.push_back({.tickets = {},
                    .route = std::move(route),
                    .departure = each.departure,
                    .from = each.from,
                    .to = each.to});
  }
  for (auto i = std::size_t{1}; i < legs.size(); ++i) {
    if (sold_gap(legs[i], legs[i - 1]) >= milliseconds{0})
      TRY(check_leg_follows(schedule, legs, i));
  }
  return {};
}

}  // namespace chepiao
