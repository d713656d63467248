#include "server/common/journey_offers.h"

#include <algorithm>
#include <span>
#include <utility>

#include "sales/availability/coaches_run.h"
#include "sales/availability/published_leg.h"
#include "sales/offer/fares.h"
#include "server/common/party_totals.h"

namespace chepiao::api {
namespace {

std::optional<minor_units> sum(std::optional<minor_units> a, std::optional<minor_units> b) {
  return a && b ? std::optional{minor_units{count(*a) + count(*b)}} : std::nullopt;
}

// Keeps those of `known` that `next` has too, and joins the two of each.
template <typename Offer, typename Key, typename Join>
void keep_common(std::vector<Offer>& known, std::vector<Offer> const& next, Key key, Join join) {
  auto const same_as = [&](Offer const& one) { return std::ranges::find(next, one.*key, key); };
  std::erase_if(known, [&](Offer const& one) { return same_as(one) == next.end(); });
  for (auto& one : known) {
    join(one, *same_as(one));
  }
}

void add_leg_to_class(class_offer& known, class_offer const& next) {
  known.available = std::min(known.available, next.available);
  known.price = sum(known.price, next.price);
  known.child_price = sum(known.child_price, next.child_price);
  known.standing = std::min(known.standing, next.standing);
  keep_common(known.fares, next.fares, &fare_offer::fare,
              [](fare_offer& fare, fare_offer const& other) { fare.add_leg(other); });
}

struct journey_pricer {
  live_places const& places;
  fare_lister const& fares;
  availability const& seats;
  std::uint16_t passengers = 1;
  bool with_child_prices = false;
  std::optional<party_totals> totals{};
  std::vector<fare_offer> on_sale{};  // kept only for its memory

  journey_offer operator()(planned_journey way) {
    auto made = journey_offer{.way = std::move(way), .legs = {}, .price = {}};
    made.legs.reserve(made.way.legs.size());
    for (auto const& ride : made.way.legs) {
      choose_cheapest(made.legs.emplace_back(priced_leg(ride)));
    }
    if (made.legs.size() > 1) {
      made.through_classes = made.legs.front().classes;
      for (auto const& leg : std::span{made.legs}.subspan(1)) {
        keep_common(made.through_classes, leg.classes, &class_offer::place_class, add_leg_to_class);
      }
    }
    if (totals) totals->add_to(made);
    if (!totals || made.total) made.price = made.child_price = minor_units{};
    for (auto const& leg : made.legs) {
      auto const* const fare = leg.cheapest ? &leg.cheapest_offer() : nullptr;
      made.price = fare != nullptr ? sum(made.price, fare->price) : std::nullopt;
      made.child_price = fare != nullptr ? sum(made.child_price, fare->child_price) : std::nullopt;
    }
    if (made.legs.size() > 1 && places.rules.prices.has_transfer_fares()) {
      apply_transfer_fares(made);
    }
    return made;
  }

  leg_offer priced_leg(direct_journey const& ride) {
    auto out = leg_offer{};
    out.run = places.rules.schedule.find(ride.departure.service);
    auto const& run = *out.run;
    auto const* const counts = seats.find(ride.departure);
    out.coaches = &coaches_run(places.rules.schedule, run, counts);
    out.status = status_of(counts, run, ride.from, ride.to);
    auto const left = places.of(run, ride.departure, counts);
    out.classes.reserve(out.coaches->classes.size());
    auto const live = published_leg(run, ride, counts);
    fares.of_ride(live, counts, on_sale);
    auto const default_price = [this](minor_units fare) { return fares.default_price(fare); };
    for (auto const& each : out.coaches->classes) {
      auto const leg = in_class(live, each, counts);
      auto& offer = out.classes.emplace_back(offer_of(places, leg, left));
      if (with_child_prices) {
        auto const fare = standard_fare(places, leg, leg.stops, {.type = passenger_type::child});
        offer.child_price = fare ? std::optional{fare->to_pay} : std::nullopt;
      }
      if (offer.price) {
        fares.of_class(on_sale, {places.rules.schedule, run, ride.from, ride.to, each.place_class},
                       *offer.price, offer.child_price, offer.fares);
      }
      offer.price = offer.price.transform(default_price);
      offer.child_price = offer.child_price.transform(default_price);
    }
    return out;
  }

  void choose_cheapest(leg_offer& leg) const {
    auto const* best = static_cast<fare_offer const*>(nullptr);
    for (auto i = std::size_t{0}; leg.status.is_sold() && i < leg.classes.size(); ++i) {
      auto const* const fare = leg.classes[i].cheapest_fare(passengers);
      if (fare != nullptr && leg.classes[i].available >= passengers &&
          (best == nullptr || fare->price < best->price)) {
        best = fare;
        leg.cheapest = i;
        leg.cheapest_fare = fare->fare;
      }
    }
  }

  // As an order does it, for one passenger whose tickets in these classes cost `total`.
  minor_units after_transfers(journey_offer const& j,
                              std::span<place_class_id const> classes,
                              passenger_type who,
                              minor_units total) const {
    auto questions = std::vector<fare_question>{};
    for (auto i = std::size_t{0}; i < j.legs.size(); ++i) {
      auto const& ride = j.way.legs[i];
      auto const leg = published_leg(*j.legs[i].run, ride, seats.find(ride.departure),
                                     *j.legs[i].coaches->find(classes[i]));
      questions.push_back(fare_question_of(places, leg, leg.stops, {.type = who}));
    }
    return total - transfer_discount(places.rules.prices, places.rules.schedule, questions, total);
  }

  void apply_transfer_fares(journey_offer& j) const {
    auto cheapest = std::vector<place_class_id>{};
    for (auto const& leg : j.legs) {
      if (leg.cheapest) {
        cheapest.push_back(leg.classes[*leg.cheapest].place_class);
      }
    }
    auto const reduce = [&](std::optional<minor_units>& price,
                            std::span<place_class_id const> classes, passenger_type who) {
      price = price.transform([&](auto total) { return after_transfers(j, classes, who, total); });
    };
    reduce(j.price, cheapest, passenger_type::adult);
    reduce(j.child_price, cheapest, passenger_type::child);
    for (auto& each : j.through_classes) {
      auto const classes = std::vector(j.legs.size(), each.place_class);
      reduce(each.price, classes, passenger_type::adult);
      reduce(each.child_price, classes, passenger_type::child);
      for (auto& fare : each.fares) {
        fare.price = after_transfers(j, classes, passenger_type::adult, fare.price);
        reduce(fare.child_price, classes, passenger_type::child);
      }
    }
  }
};

}  // namespace

std::vector<journey_offer> offers_of(live_places const& places,
                                     fare_lister const& fares,
                                     availability const& seats,
                                     std::vector<planned_journey> ways,
                                     std::uint16_t passengers,
                                     bool with_child_prices,
                                     buying_party const* people,
                                     std::span<chosen_leg const> outward) {
  auto price = journey_pricer{places, fares, seats, passengers, with_child_prices};
  if (people != nullptr) price.totals.emplace(places, seats, *people, outward);
  auto out = std::vector<journey_offer>{};
  out.reserve(ways.size());
  for (auto& way : ways) {
    out.push_back(price(std::move(way)));
  }
  return out;
}

}  // namespace chepiao::api
