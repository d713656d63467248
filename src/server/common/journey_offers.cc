#include "server/common/journey_offers.h"

#include <algorithm>
#include <utility>

#include "sales/availability/coaches_run.h"
#include "sales/availability/live_fare.h"

namespace chepiao::api {
namespace {

std::optional<minor_units> sum(std::optional<minor_units> a, std::optional<minor_units> b) {
  return a && b ? std::optional{minor_units{count(*a) + count(*b)}} : std::nullopt;
}

std::optional<std::size_t> cheapest_of(std::vector<class_offer> const& all,
                                       std::uint16_t passengers) {
  auto best = std::optional<std::size_t>{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    auto const& each = all[i];
    if (each.price && each.available >= passengers &&
        (!best || count(*each.price) < count(*all[*best].price))) {
      best = i;
    }
  }
  return best;
}

}  // namespace

std::vector<class_offer> journey_offer::through_classes() const {
  auto out = legs.front().classes;
  for (auto i = std::size_t{1}; i < legs.size(); ++i) {
    auto const& next = legs[i].classes;
    std::erase_if(out, [&](class_offer& known) {
      auto const same = std::ranges::find(next, known.place_class, &class_offer::place_class);
      if (same == next.end()) {
        return true;
      }
      known.available = std::min(known.available, same->available);
      known.price = sum(known.price, same->price);
      known.child_price = sum(known.child_price, same->child_price);
      known.standing = std::min(known.standing, same->standing);
      return false;
    });
  }
  return out;
}

std::vector<journey_offer> offers_of(live_places const& places,
                                     tariff const& prices,
                                     availability const& seats,
                                     std::vector<planned_journey> ways,
                                     std::uint16_t passengers,
                                     bool with_child_prices) {
  auto out = std::vector<journey_offer>{};
  out.reserve(ways.size());
  for (auto& way : ways) {
    auto made = journey_offer{
        .way = std::move(way), .legs = {}, .price = minor_units{0}, .child_price = minor_units{0}};
    for (auto const& leg : made.way.legs) {
      auto& offer = made.legs.emplace_back();
      offer.run = places.schedule.find(leg.departure.service);
      auto const* const counts = seats.find(leg.departure);
      offer.coaches = &coaches_run(places.schedule, *offer.run, counts);
      auto const left = places.of(*offer.run, leg.departure, counts);
      for (auto const& each : offer.coaches->classes) {
        offer.classes.push_back(offer_of(prices, *offer.run, leg, left, each, places.now));
        if (with_child_prices) {
          auto const fare = live_fare(prices, places.schedule, *offer.run, leg, each, counts,
                                      places.now, passenger_type::child);
          offer.classes.back().child_price = fare ? std::optional{fare->to_pay} : std::nullopt;
        }
      }
      offer.status = status_of(counts, *offer.run, leg.from, leg.to);
      if (offer.status.is_sold()) {
        offer.cheapest = cheapest_of(offer.classes, passengers);
      }
      auto const cheapest = offer.cheapest ? offer.classes[*offer.cheapest] : class_offer{};
      made.price = sum(made.price, cheapest.price);
      made.child_price = sum(made.child_price, cheapest.child_price);
    }
    out.push_back(std::move(made));
  }
  return out;
}

}  // namespace chepiao::api
