#include "sim/products/fee_check.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/demand.h"

namespace chepiao::sim::products {
namespace {

std::vector<sold_extra> without_seat_fee(held_ticket const& t) {
  auto out = t.offer->extras;
  std::erase_if(out, [](sold_extra const& unit) { return unit.name.code == kSeatFee; });
  return out;
}

// The model follows reseated tickets by the label only.
held_ticket without_extras(held_ticket t) {
  t.price = minor_units{fare_paid(t)};
  t.seat = {};
  t.coach.clear();
  t.offer.edit().extras.clear();
  t.offer.edit().forfeit = {};
  return t;
}

}  // namespace

cents refund_fee_of(sold_ticket const& t) {
  if (t.held.place == ticket_place::lap && t.held.price == minor_units{}) return 0;  // on any fare
  auto const percent = fees_of(t.held).refund;
  demand(percent < 100, "a ticket that is not refundable is refunded");
  return std::max(count(t.held.price) * percent / 100, t.forfeit);
}

change_fees fees_of_change(sold_ticket const& old, held_ticket const& fresh) {
  auto const fees = fees_of(old.held);
  auto const had = count(old.held.price);
  auto const has = count(fresh.price) + kept_discount(fresh);  // fees come before that
  auto const is_same_fare = old.held.offer->product.code == fresh.offer->product.code;
  auto const kept = std::max(old.forfeit, is_same_fare ? 0 : had * fees.refund / 100);
  auto const on_difference = std::max({(had - has) * fees.refund / 100, kept - has, cents{0}});
  return {.fee = had * fees.change / 100,
          .difference_fee = on_difference,
          .forfeit = std::clamp(kept - on_difference, cents{0}, count(fresh.price))};
}

change_fees fees_of_extras(sold_ticket const& old, held_ticket const& fresh) {
  auto removed = old.held.offer->extras;
  for (auto const& unit : fresh.offer->extras) {
    if (auto const same = std::ranges::find(removed, unit); same != removed.end()) {
      removed.erase(same);
    }
  }
  auto price = cents{0};
  for (auto const& unit : removed) {
    price += count(unit.price);
  }
  auto const fee =
      std::max(price * fees_of(old.held).refund / 100, old.forfeit - count(fresh.price));
  return {.difference_fee = fee, .forfeit = std::max(old.forfeit - fee, cents{0})};
}

void check_extras_follow(held_ticket const& old, held_ticket const& fresh, bool keeps_places) {
  demand(old.document == fresh.document, "a change gives a ticket to somebody else");
  if (!keeps_places) {
    // decision_check.cc has the exact price on a dearer ride.
    auto const follows = [&](sold_extra const& was, sold_extra const& is) {
      return was == is ||
             (was.name == is.name && is.price > was.price && fresh.public_price > old.public_price);
    };
    demand(std::ranges::equal(without_seat_fee(old), without_seat_fee(fresh), follows),
           "a changed ticket has other extras, or has them at other prices");
    return;
  }
  demand(without_extras(old) == without_extras(fresh),
         "a change of extras changes more than the extras");
}

void check_only_seat_changes(held_ticket const& old, held_ticket const& fresh) {
  auto reseated = old;
  reseated.leg = fresh.leg;
  reseated.place = fresh.place;
  reseated.label = fresh.label;
  demand(without_extras(reseated) == without_extras(fresh) &&
             old.offer->forfeit == fresh.offer->forfeit,
         "a change of seats changes more than the seat");
}

}  // namespace chepiao::sim::products
