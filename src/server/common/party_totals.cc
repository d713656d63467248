#include "server/common/party_totals.h"

#include <algorithm>
#include <vector>

#include "sales/availability/published_leg.h"
#include "sales/offer/fares.h"
#include "sales/offer/price_party.h"

namespace chepiao::api {
namespace {

using offered_legs = boost::container::small_vector<offered_leg, 3>;
using chosen_fares = boost::container::small_vector<product const*, 3>;

// A standing place costs as much as a seat.
bool has_places(class_offer const& offer, buying_party const& people) {
  return std::cmp_greater_equal(offer.available + offer.standing.value_or(0),
                                seats_needed(people.members));
}

// For the same class and fare on all legs.
void add_class_totals(point_of_sale const& at,
                      buying_party const& people,
                      std::span<offered_leg const> legs,
                      class_offer& offer) {
  if (!has_places(offer, people)) return;
  auto const tickets = standard_tickets(at, legs, people.members);
  if (!tickets) return;
  for (auto& each : offer.fares) {
    if (auto const total =
            party_total(at, people, chosen_fares(legs.size(), each.fare), *tickets)) {
      each.total = *total;
    }
    if (each.fare == &at.rules.products->default_fare()) offer.total = each.total;
  }
}

// The party for one of several legs.
std::vector<passenger_ref> members_on(point_of_sale const& at,
                                      buying_party const& people,
                                      offered_leg const& leg) {
  auto out = std::vector<passenger_ref>{people.members.begin(), people.members.end()};
  for (auto& who : out) {
    auto const* const pass = people.pass_of(who);
    if (pass != nullptr && !part_covered(at.rules.schedule, *pass->terms, leg)) who.pass.reset();
  }
  return out;
}

void choose_for_party(leg_offer& leg) {
  leg.cheapest.reset();
  auto least = std::optional<minor_units>{};
  for (auto i = std::size_t{0}; i < leg.classes.size(); ++i) {
    for (auto const& each : leg.classes[i].fares) {
      if (each.total && (!least || *each.total < *least)) {
        least = each.total;
        leg.cheapest = i;
        leg.cheapest_fare = each.fare;
      }
    }
  }
}

// The legs' cheapest fares need not be the cheapest together: a dearer one may reach the minimum of
// a promo code.
void choose_through_fare(journey_offer& journey, class_offer const& through) {
  for (auto const& each : through.fares) {
    if (!each.total || (journey.total && *journey.total <= *each.total)) continue;
    journey.total = each.total;
    for (auto& leg : journey.legs) {
      auto const own =
          std::ranges::find(leg.classes, through.place_class, &class_offer::place_class);
      leg.cheapest = static_cast<std::size_t>(own - leg.classes.begin());
      leg.cheapest_fare = each.fare;
    }
  }
}

}  // namespace

void add_party_totals(point_of_sale const& at,
                      availability const& seats,
                      buying_party const& people,
                      journey_offer& journey) {
  auto const leg_in = [&](std::size_t i, place_class_id place_class) {
    auto const& leg = journey.legs[i];
    return published_leg(*leg.run, journey.way.legs[i], seats.find(journey.way.legs[i].departure),
                         *leg.coaches->find(place_class));
  };
  auto const is_direct = journey.legs.size() == 1;
  for (auto i = std::size_t{0}; i < journey.legs.size(); ++i) {
    auto& leg = journey.legs[i];
    for (auto& each : leg.status.is_sold() ? std::span{leg.classes} : std::span<class_offer>{}) {
      auto const ride = leg_in(i, each.place_class);
      if (is_direct) {
        add_class_totals(at, people, {&ride, 1}, each);
      } else {
        add_class_totals(at, {members_on(at, people, ride), people.passes}, {&ride, 1}, each);
      }
    }
    choose_for_party(leg);
  }
  if (std::ranges::any_of(journey.legs, [](leg_offer const& leg) { return !leg.cheapest; })) return;
  if (is_direct) {
    journey.total = journey.legs.front().cheapest_offer().total;
    return;
  }
  auto legs = offered_legs{};
  auto fares = chosen_fares{};
  for (auto const& leg : journey.legs) {
    legs.push_back(leg_in(legs.size(), leg.classes[leg.cheapest.value()].place_class));
    fares.push_back(leg.cheapest_fare);
  }
  if (auto const tickets = standard_tickets(at, legs, people.members)) {
    if (auto const total = party_total(at, people, fares, *tickets)) journey.total = *total;
  }
  for (auto& each : journey.through_classes) {
    for (auto i = std::size_t{0}; i < legs.size(); ++i) legs[i] = leg_in(i, each.place_class);
    add_class_totals(at, people, legs, each);
    choose_through_fare(journey, each);
  }
}

}  // namespace chepiao::api
