#include "sim/products/fee_check.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/demand.h"

namespace chepiao::sim::products {
namespace {

constexpr auto kRoundingSlack = cents{5};  // of a ticket, after several steps and changes

bool has_discount(held_ticket const& t, discount_kind kind) {
  return std::ranges::count(t.offer->discounts, kind, &bundle_discount::kind) > 0;
}

std::vector<sold_extra> without_seat_fee(held_ticket const& t) {
  auto out = t.offer->extras;
  std::erase_if(out, [](sold_extra const& unit) { return unit.name.code == kSeatFee; });
  return out;
}

int earned_percent(price_list const& list,
                   sold_ticket const& t,
                   std::span<sold_ticket const> live) {
  auto const is_of_return = [](sold_ticket const& one) {
    return one.is_on_its_way && has_discount(one.held, discount_kind::return_trip);
  };
  auto const is_of_group = [&](sold_ticket const& one) {
    return one.is_on_its_way && one.is_with_group && one.sold_leg == t.sold_leg &&
           has_discount(one.held, discount_kind::group);
  };
  auto const has_other_way = std::ranges::any_of(live, [&](sold_ticket const& other) {
    return is_of_return(other) && other.held.document == t.held.document &&
           other.sold_leg != t.sold_leg;
  });
  auto const group = is_of_group(t) ? std::ranges::count_if(live, is_of_group) : 0;
  return std::max(is_of_return(t) && has_other_way ? list.return_percent : 0,
                  list.group_percent(static_cast<int>(group)));
}

}  // namespace

cents refund_fee_of(sold_ticket const& t) {
  auto const percent = fees_of(t.held).refund;
  demand(percent < 100, "a ticket that is not refundable is refunded");
  return std::max(count(t.held.price) * percent / 100, t.forfeit);
}

change_fees fees_of_change(sold_ticket const& old, held_ticket const& fresh) {
  auto const fees = fees_of(old.held);
  auto const had = count(old.held.price);
  auto const has = count(fresh.price);
  auto const is_same_fare = old.held.offer->product.code == fresh.offer->product.code;
  auto const kept = std::max(old.forfeit, is_same_fare ? 0 : had * fees.refund / 100);
  auto const on_difference = std::max({(had - has) * fees.refund / 100, kept - has, cents{0}});
  return {.fee = had * fees.change / 100,
          .difference_fee = on_difference,
          .forfeit = std::max(kept - on_difference, cents{0})};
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
  auto const rest_of = [](held_ticket t) {
    t.price = minor_units{undiscounted_fare(t)};
    t.seat = {};  // the model follows reseated tickets by the label only
    t.coach.clear();
    t.offer.edit().extras.clear();
    t.offer.edit().forfeit = {};
    return t;
  };
  demand(rest_of(old) == rest_of(fresh), "a change of extras changes more than the extras");
}

bool is_same_way(held_ticket const& old, held_ticket const& fresh) {
  auto const way_of = [](held_ticket const& t) {
    return std::tuple{std::to_underlying(t.departure.service) < kServices / 2, t.from, t.to};
  };
  return way_of(old) == way_of(fresh);
}

// A discount that has grown with a change to a dearer ticket counts at its earlier size.
cents unearned_discounts(price_list const& sold_from, std::span<sold_ticket const> live) {
  auto sum = cents{0};
  for (auto const& t : live) {
    if (auto const discount = discounts_of(t.held); discount > 0) {
      auto const given = t.lowest_fare * discount / t.fare;
      auto const earned = t.lowest_fare * earned_percent(sold_from, t, live) / 100;
      sum += std::max(given - earned - kRoundingSlack, cents{0});
    }
  }
  return sum;
}

}  // namespace chepiao::sim::products
