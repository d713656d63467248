#include "server/v1/cached_lowest_fare.h"

#include <utility>

namespace chepiao::api::v1 {
namespace {

// A standing place costs as much as a seat.
lowest_fare lowest_fare_of_train(leg_offer const& train, std::uint16_t passengers) {
  auto out = lowest_fare{.status = fare_status::sold_out};
  for (auto const& each : train.classes) {
    auto const* const fare = each.cheapest_fare(passengers);
    if (fare != nullptr && each.available + each.standing.value_or(0) >= passengers) {
      out.merge({.status = fare_status::available, .price = fare->price, .fare = fare->fare});
    }
  }
  return out;
}

lowest_fare lowest_fare_of(journey_offer const& offer,
                           sale_start const& start,
                           journey_wish const& criteria) {
  auto const is_cancelled_leg = [](leg_offer const& leg) { return leg.status.leg.cancelled; };
  auto const is_for_sale = [](leg_offer const& leg) {
    return leg.status.is_sold() && std::ranges::any_of(leg.classes, [](auto const& each) {
             return each.price.has_value();
           });
  };
  if (std::ranges::any_of(offer.legs, is_cancelled_leg)) {
    return {.status = fare_status::no_service};
  }
  if (!std::ranges::all_of(offer.legs, is_for_sale)) {
    return {.status = fare_status::not_bookable};
  }
  for (auto i = std::size_t{0}; i < offer.legs.size(); ++i) {
    if (start(*offer.legs[i].run, offer.way.legs[i].departure, offer.way.legs[i].from)) {
      return {.status = fare_status::not_on_sale_yet};
    }
  }
  if (offer.legs.size() == 1 && !criteria.party) {
    return lowest_fare_of_train(offer.legs.front(), criteria.passengers);
  }
  auto const* const fare = offer.legs.front().cheapest_fare;
  auto const is_one_fare = std::ranges::all_of(
      offer.legs, [fare](leg_offer const& leg) { return leg.cheapest_fare == fare; });
  return {.status = offer.price ? fare_status::available : fare_status::sold_out,
          .price = offer.price,
          .fare = is_one_fare && offer.price ? fare : nullptr,
          .total = offer.total};
}

lowest_fare listed_fare_of(journey_offer const& offer, journey_finder const& finder) {
  auto out = lowest_fare_of(offer, finder.start(), finder.criteria());
  if (!finder.fares().has_choice()) out.fare = nullptr;
  return out;
}

}  // namespace

struct cached_lowest_fare::priced_day {
  std::vector<planned_journey> journeys;
  std::vector<timed_fare> fares;
  lowest_fare lowest;

  // Direct trains count apart: a slow one is often the cheapest, and the planner leaves it out.
  priced_day(journey_finder& finder, service_day day, fare_search kind) {
    if (day > finder.start().last_day()) {
      lowest.status = fare_status::not_on_sale_yet;
      return;
    }
    auto const is_usual = kind == fare_search::usual;
    if (is_usual) add(finder, day, finder.direct(day, /*needs_seats=*/false));
    if (finder.criteria().changes_max > 0)
      add(finder, day, finder.best(day, /*needs_seats=*/is_usual));
  }

  void add(journey_finder& finder, service_day day, std::vector<planned_journey> found) {
    for (auto& offer : finder.offers(std::move(found))) {
      auto const& first = offer.way.legs.front();
      auto const delay = offer.legs.front().status.leg.departure_shift();
      fares.push_back({.fare = listed_fare_of(offer, finder),
                       .time_of_departure = finder.time_of_departure(first, day),
                       .last_boarding = finder.last_boarding(first, delay)});
      lowest.merge(fares.back().fare);
      journeys.push_back(std::move(offer.way));
    }
  }
};

cached_lowest_fare::cached_lowest_fare(journey_finder& finder, service_day day, fare_search kind)
    : cached_lowest_fare{finder, priced_day{finder, day, kind}} {}

cached_lowest_fare::cached_lowest_fare(journey_finder& finder, priced_day const& found)
    : cached_search{finder, found.journeys}, fares_{found.fares}, lowest_{found.lowest} {
  skip_minor_changes(finder.context().catalog);
}

lowest_fare cached_lowest_fare::lowest(journey_wish const& times) const {
  if (fares_.empty() || (!times.depart_after && times.not_before == instant{})) return lowest_;
  auto out = lowest_fare{};
  for (auto const& each : fares_) {
    if (each.last_boarding >= times.not_before &&
        (!times.depart_after || each.time_of_departure >= *times.depart_after)) {
      out.merge(each.fare);
    }
  }
  return out;
}

bool cached_lowest_fare::reprice(journey_finder const& finder,
                                 std::span<std::size_t const> positions,
                                 std::vector<planned_journey> journeys) {
  auto const offers = finder.offers(std::move(journeys));
  for (auto i = std::size_t{0}; i < offers.size(); ++i) {
    fares_[positions[i]].fare = listed_fare_of(offers[i], finder);
  }
  lowest_ = {};
  for (auto const& each : fares_) lowest_.merge(each.fare);
  return true;
}

}  // namespace chepiao::api::v1
