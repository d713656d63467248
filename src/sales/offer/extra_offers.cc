#include "sales/offer/extra_offers.h"

#include "sales/offer/fares.h"
#include "sales/offer/product_uses.h"

namespace chepiao {

std::vector<extra_offer> extra_offers(point_of_sale const& at,
                                      offered_leg const& leg,
                                      fare_answer const& standard) {
  auto const ticket = ticket_price{.leg = &leg, .stops = leg.stops, .standard = standard};
  auto out = std::vector<extra_offer>{};
  for (auto const& each : at.rules.products->products) {
    if (each.kind == product_kind::extra && is_offered_on(at, each, leg, {})) {
      out.push_back({.extra = &each,
                     .price = extra_price(at.rules.prices, each, ticket),
                     .left = units_left(each, leg.counts, leg.stops)});
    }
  }
  return out;
}

}  // namespace chepiao
