#include "sales/booking/after_sale/owed_route.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sales/offer/fares.h"

namespace chepiao {
namespace {

constexpr auto kOwedWithinDays = 7;
// A route with changes may ride for twice as long as the booked one, and this much more.
constexpr auto kOwedDetour = std::chrono::hours{2};

milliseconds riding_time(leg_ends const& leg) {
  return leg.arrives - leg.departs;
}

// The class of the longest old leg, or of one between the same stations. On a train without the
// former, also the cheapest.
bool is_comparable_class(point_of_sale const& at,
                         replaced_legs const& old,
                         leg_place const& place) {
  auto const longest = std::ranges::max_element(old.legs, {}, riding_time);
  auto const is_old = [&](class_seats const& of) { return of.place_class == longest->place_class; };
  auto const is_like = [&](journey_leg const& leg) {
    return leg.place_class == place.place_class && leg.origin() == place.scheduled.from &&
           leg.destination() == place.scheduled.to;
  };
  if (is_old(*place.seats) || std::ranges::any_of(old.legs, is_like)) return true;
  auto const fare_in = [&](class_seats const& of) {
    auto const seated = passenger_ref{.type = old.who.type, .category = old.who.category};
    auto const fare = standard_fare(at, in_class(place, of, nullptr), place.stops, seated);
    return fare ? fare->to_pay : kTicketPriceMax;
  };
  return std::ranges::none_of(
      at.rules.schedule.formations[place.coaches].classes,
      [&](class_seats const& of) { return is_old(of) || fare_in(of) < fare_in(*place.seats); });
}

// Whether the passenger could have ended the journey earlier, or begun it later.
bool passes_an_end(std::span<leg_place const> route) {
  for (auto const& leg : route) {
    for (auto stop = std::to_underlying(leg.stops.from); stop <= std::to_underlying(leg.stops.to);
         ++stop) {
      auto const& at = leg.train->calls[stop];
      auto const is_last = &leg == &route.back() && stop_index{stop} == leg.stops.to;
      auto const is_first = &leg == &route.front() && stop_index{stop} == leg.stops.from;
      if (!is_first && !is_last &&
          ((at.alights && at.at == route.back().scheduled.to) ||
           (at.boards && at.at == route.front().scheduled.from))) {
        return true;
      }
    }
  }
  return false;
}

bool is_detour(replaced_legs const& old, std::span<leg_place const> route) {
  auto spare = milliseconds{kOwedDetour};
  for (auto const& leg : old.legs) spare += 2 * riding_time(leg);
  for (auto const& leg : route) spare -= riding_time(leg.scheduled);
  return route.size() > 1 && (spare < milliseconds{0} || passes_an_end(route));
}

}  // namespace

bool is_route_owed(point_of_sale const& at,
                   replaced_legs const& old,
                   std::span<leg_place const> route) {
  auto const is_comparable = [&](leg_place const& leg) {
    return is_comparable_class(at, old, leg);
  };
  return at.now < old.free_until && route.front().scheduled.from == old.terms.from &&
         route.back().scheduled.to == old.terms.to &&
         std::abs(route.front().travel_day - old.terms.travel_day) <= kOwedWithinDays &&
         !is_detour(old, route) && std::ranges::all_of(route, is_comparable);
}

}  // namespace chepiao
