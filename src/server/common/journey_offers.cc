#include "server/common/journey_offers.h"

#include <algorithm>
#include <span>
#include <utility>

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_fare.h"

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
  std::vector<fare_offer> on_sale{};  // kept only for its memory

  journey_offer operator()(planned_journey way) {
    auto made = journey_offer{
        .way = std::move(way), .legs = {}, .price = minor_units{0}, .child_price = minor_units{0}};
    made.legs.reserve(made.way.legs.size());
    for (auto const& ride : made.way.legs) {
      auto const* const fare = choose_cheapest(made.legs.emplace_back(priced_leg(ride)));
      made.price = fare != nullptr ? sum(made.price, fare->price) : std::nullopt;
      made.child_price = fare != nullptr ? sum(made.child_price, fare->child_price) : std::nullopt;
    }
    if (made.legs.size() == 1) {
      return made;
    }
    made.through_classes = made.legs.front().classes;
    for (auto const& leg : std::span{made.legs}.subspan(1)) {
      keep_common(made.through_classes, leg.classes, &class_offer::place_class, add_leg_to_class);
    }
    if (prices().areas.has_transfer_fares()) {
      apply_transfer_fares(made);
    }
    return made;
  }

  tariff const& prices() const { return fares.catalog().prices(); }

  leg_offer priced_leg(direct_journey const& ride) {
    auto out = leg_offer{};
    out.run = places.schedule.find(ride.departure.service);
    auto const& run = *out.run;
    auto const* const counts = seats.find(ride.departure);
    out.coaches = &coaches_run(places.schedule, run, counts);
    out.status = status_of(counts, run, ride.from, ride.to);
    auto const left = places.of(run, ride.departure, counts);
    out.classes.reserve(out.coaches->classes.size());
    fares.of_ride(run, ride, counts, on_sale);
    auto const default_price = [this](minor_units fare) { return fares.default_price(fare); };
    for (auto const& each : out.coaches->classes) {
      auto& offer = out.classes.emplace_back(offer_of(prices(), run, ride, left, each, places.now));
      if (with_child_prices) {
        auto const fare = live_fare(prices(), places.schedule, run, ride, each, counts, places.now,
                                    passenger_type::child);
        offer.child_price = fare ? std::optional{fare->to_pay} : std::nullopt;
      }
      if (offer.price) {
        fares.of_class(on_sale, {places.schedule, run, ride.from, ride.to, each.place_class},
                       *offer.price, offer.child_price, offer.fares);
      }
      offer.price = offer.price.transform(default_price);
      offer.child_price = offer.child_price.transform(default_price);
    }
    return out;
  }

  // Null when no class is left.
  fare_offer const* choose_cheapest(leg_offer& leg) const {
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
    return best;
  }

  // As an order does it, for one passenger whose tickets in these classes cost `total`.
  minor_units after_transfers(journey_offer const& j,
                              std::span<place_class_id const> classes,
                              passenger_type who,
                              minor_units total) const {
    auto questions = std::vector<fare_question>{};
    for (auto i = std::size_t{0}; i < j.legs.size(); ++i) {
      auto const& ride = j.way.legs[i];
      auto const of =
          std::ranges::find(j.legs[i].coaches->classes, classes[i], &class_seats::place_class);
      questions.push_back(live_fare_question(*j.legs[i].run, ride, *of, seats.find(ride.departure),
                                             places.now, who));
    }
    return total - transfer_discount(prices(), places.schedule, questions, total);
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
                                     bool with_child_prices) {
  auto price = journey_pricer{places, fares, seats, passengers, with_child_prices};
  auto out = std::vector<journey_offer>{};
  out.reserve(ways.size());
  for (auto& way : ways) {
    out.push_back(price(std::move(way)));
  }
  return out;
}

}  // namespace chepiao::api
