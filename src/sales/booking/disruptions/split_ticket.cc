#include "sales/booking/disruptions/split_ticket.h"

#include <algorithm>

#include "catalog/timetable/position.h"
#include "sales/offer/ticket_price.h"

namespace chepiao {
namespace {

// Calls visit(a, b) for the same amount in each of the two offers.
void visit_offer_amounts(ticket_offer& a, ticket_offer& b, auto const& visit) {
  for (auto i = std::size_t{0}; i < a.extras.size(); ++i) {
    visit(a.extras[i].price, b.extras[i].price);
  }
  for (auto i = std::size_t{0}; i < a.discounts.size(); ++i) {
    visit(a.discounts[i].amount, b.discounts[i].amount);
    visit(a.discounts[i].unused, b.discounts[i].unused);
  }
  if (a.promo && b.promo) {
    visit(a.promo->amount, b.promo->amount);
    visit(a.promo->unused, b.promo->unused);
  }
  if (a.pass && b.pass) visit(a.pass->fare, b.pass->fare);
}

}  // namespace

std::pair<held_ticket, held_ticket> split_ticket(held_ticket const& whole,
                                                 itinerary const& route,
                                                 stop_index at) {
  auto const riding = [&](stop_index from, stop_index to) {
    return minor_units{
        std::max(1, route.stops[position(to)].arrives_s - route.stops[position(from)].departs_s)};
  };
  auto const before = riding(whole.from, at);
  auto const all = before + riding(at, whole.to);
  auto const divide = [&](minor_units& first, minor_units& rest) {
    first = proportional_shares{rest, all}.next(before);
    rest = rest - first;
  };
  auto first = whole;
  auto rest = whole;
  first.to = rest.from = at;
  first.price = rest.price = whole.price - whole.offer->extras_price();
  divide(first.price, rest.price);
  divide(first.public_price, rest.public_price);
  if (whole.offer.empty()) return {first, rest};

  auto& first_offer = first.offer.edit();
  auto& rest_offer = rest.offer.edit();
  visit_offer_amounts(first_offer, rest_offer, divide);
  first.price += first_offer.extras_price();
  rest.price += rest_offer.extras_price();
  first_offer.forfeit = std::min(first_offer.forfeit, first.price);
  rest_offer.forfeit = rest_offer.forfeit - first_offer.forfeit;
  if (first_offer.pass) first_offer.pass->takes_ride = false;
  rest_offer.is_outside_contingent = !rest_offer.product.code.empty();
  return {first, rest};
}

}  // namespace chepiao
