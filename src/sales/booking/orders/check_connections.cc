#include "sales/booking/orders/check_connections.h"

#include <algorithm>

#include "sales/journeys/connection.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/travel_order.h"

namespace chepiao {
namespace {

struct planned_leg {
  party_journey const* journey = nullptr;
  journey_leg const* leg = nullptr;
};

// One end of a new route, and the leg that stays on that side of it.
struct route_end {
  journey_leg const& feeder;
  journey_leg const& onward;
  bool is_same_journey = false;
  bool is_ordered = false;         // their order of travel must stay
  bool is_at_new_station = false;  // than the connection that was sold
};

result<void> check_route_end(selling_rules const& rules, route_end const& end) {
  if (end.is_same_journey && end.is_at_new_station &&
      !starts_where_ends(rules.schedule, end.feeder, end.onward)) {
    return refuse(refusal_code::connection_broken);
  }
  auto const follows = end.is_same_journey || end.is_ordered ||
                       sold_gap(end.feeder, end.onward) >= milliseconds{0} ||
                       starts_where_ends(rules.schedule, end.feeder, end.onward);
  if (follows && misses_connection(rules.schedule, rules.limits, end.feeder, end.onward)) {
    return refuse(end.is_same_journey ? refusal_code::connection_broken
                                      : refusal_code::return_before_outward);
  }
  return {};
}

}  // namespace

std::vector<journey_leg> expected_legs(timetable const& schedule,
                                       std::span<leg_place const> places) {
  auto out = std::vector<journey_leg>{};
  out.reserve(places.size());
  for (auto const& place : places) {
    auto const [from, to] = place.stops;
    auto route = ticket_route{.sold = leg_of(schedule, *place.train, place.id.day, from, to)};
    if (place.opened != nullptr && place.opened->status) {
      route.status.set_times(*place.opened->status, from, to);
    }
    out.push_back(
        {.tickets = {}, .route = std::move(route), .departure = place.id, .from = from, .to = to});
  }
  return out;
}

result<void> check_order_connects(selling_rules const& rules,
                                  std::span<leg_place const> places,
                                  sales_channel channel) {
  if (places.size() < 2) return {};
  auto const& schedule = rules.schedule;
  auto const legs = expected_legs(schedule, places);
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    // An agency lists segments as they were entered.
    if (channel != sales_channel::agency) TRY(check_leg_follows(schedule, legs, i));
    for (auto const& feeder : legs) {
      if (sold_gap(feeder, legs[i]) >= milliseconds{0} &&
          misses_connection(schedule, rules.limits, feeder, legs[i])) {
        return refuse(refusal_code::connection_broken, leg_field{i}("departure_id"));
      }
    }
  }
  return {};
}

result<void> check_route_connects(selling_rules const& rules, std::span<journey_leg const> route) {
  for (auto i = std::size_t{1}; i < route.size(); ++i) {
    auto const shares_seats = [&](journey_leg const& earlier) {
      return earlier.departure == route[i].departure && earlier.to > route[i].from;
    };
    if (!continues_journey(rules.schedule, route[i - 1], route[i]) ||
        std::ranges::any_of(route.first(i), shares_seats) ||
        misses_connection(rules.schedule, rules.limits, route[i - 1], route[i])) {
      return refuse(refusal_code::connection_broken, leg_field{i}("departure_id"));
    }
  }
  return {};
}

result<void> check_route_fits(selling_rules const& rules,
                              travel_plan const& plan,
                              ticket_set const& replaced,
                              std::span<journey_leg const> route,
                              leg_order order) {
  auto before = planned_leg{};
  auto first = planned_leg{};
  auto last = planned_leg{};
  auto after = planned_leg{};
  for (auto const& journey : plan) {
    for (auto const& leg : journey.legs) {
      auto const here = planned_leg{&journey, &leg};
      if (has_ticket(replaced, leg.tickets.front())) {
        first = first.leg == nullptr ? here : first;
        last = here;
      } else if (leg.runs() && after.leg == nullptr) {
        (first.leg == nullptr ? before : after) = here;
      }
    }
  }
  if (first.leg == nullptr) return {};
  auto const is_ordered = [&](planned_leg a, planned_leg b) {
    return order == leg_order::of_all_journeys ||
           starts_where_ends(rules.schedule, a.journey->legs.back(), b.journey->legs.front()) ||
           starts_where_ends(rules.schedule, b.journey->legs.back(), a.journey->legs.front());
  };
  if (before.leg != nullptr) {
    TRY(check_route_end(
        rules, {*before.leg, route.front(), before.journey == first.journey,
                is_ordered(before, first), route.front().origin() != first.leg->origin()}));
  }
  if (after.leg != nullptr) {
    TRY(check_route_end(
        rules, {route.back(), *after.leg, after.journey == last.journey, is_ordered(last, after),
                route.back().destination() != last.leg->destination()}));
  }
  return {};
}

}  // namespace chepiao
