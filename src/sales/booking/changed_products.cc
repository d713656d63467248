#include "sales/booking/changed_products.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sales/booking/check_capacity.h"
#include "sales/booking/passes.h"
#include "sales/booking/promo_discount.h"
#include "sales/booking/ticket_terms.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

std::size_t units_of(std::span<sold_extra const> units, std::string const& code) {
  return static_cast<std::size_t>(
      std::ranges::count_if(units, [&](sold_extra const& unit) { return unit.name.code == code; }));
}

}  // namespace

changed_products::changed_products(pricing const& at,
                                   replaced_legs const& old,
                                   ticket_set const& given_back)
    : at_{at}, old_{old}, given_back_{given_back}, tickets_{old.live} {
  add_to(tickets_, ticket_ids_in(old.lost));
}

ticket_row changed_products::old_ticket(std::size_t leg) const {
  return at_.state.ticket(old_.legs[std::min(leg, old_.legs.size() - 1)].tickets.front());
}

ticket_offer const& changed_products::old_offer(std::size_t leg) const {
  return *at_.state.offer(old_ticket(leg));
}

minor_units changed_products::old_extras_price() const {
  auto sum = minor_units{};
  for (auto const id : ticket_ids_in(tickets_)) {
    sum += at_.state.offer(at_.state.ticket(id))->extras_price();
  }
  return sum;
}

result<void> changed_products::set_fares(std::span<leg_request const> legs,
                                         std::size_t party_size,
                                         bool is_route_owed,
                                         std::span<held_ticket> tickets) const {
  auto const& products = *at_.rules.products;
  for (auto& t : tickets) {
    auto const& old = old_offer(t.leg);
    auto const& place = at_.places[t.leg];
    auto const* const pass = old.pass ? find_open_pass(at_.state, old.pass->pass) : nullptr;
    if (pass != nullptr &&
        (is_route_owed || is_pass_valid(pass->terms, at_.rules.schedule, place))) {
      pay_with_pass(at_, old.pass->pass, t);
      t.offer.edit().pass->takes_ride = !is_owed() || t.leg < old_.legs.size();
      continue;
    }
    auto const field = leg_field{t.leg}("product");
    auto const& named = legs[t.leg].product;
    auto const* const own = products.find(old.product.code, product_kind::fare);
    if (own != nullptr && is_owed() && (named.empty() || named == own->name.code)) {
      set_fare(at_, *own, t);
      t.offer.edit().is_outside_contingent = true;
      continue;
    }
    auto const keeps_own =
        named.empty() && own != nullptr && is_offered_for(at_, *own, t) &&
        std::cmp_greater_equal(contingent_left(at_.state, *own, place.id, given_back_), party_size);
    auto const* const fare = keeps_own ? own : TRY(find_fare(products, named, field));
    if (t.place != ticket_place::lap && !is_offered_for(at_, *fare, t)) {
      return refuse(refusal_code::product_not_offered, field);
    }
    set_fare(at_, *fare, t);
  }
  return {};
}

// A unit keeps what was paid for it on the old leg with the same number, if that had one.
result<void> changed_products::add_extra(sold_extra const& old,
                                         std::size_t nth,
                                         held_ticket& ticket) const {
  auto const* const extra = at_.rules.products->find(old.name.code, product_kind::extra);
  if (extra != nullptr &&
      !is_in_scope(extra->conditions.rides, ride_of(at_.rules.schedule, at_.places[ticket.leg]))) {
    return refuse(refusal_code::product_not_offered, "extras." + old.name.code);
  }
  auto unit = old;
  if (ticket.leg >= old_.legs.size() ||
      units_of(old_offer(ticket.leg).extras, old.name.code) <= nth) {
    unit.price = is_owed()          ? minor_units{}
                 : extra != nullptr ? extra_at_current_price(at_, *extra, ticket).price
                                    : old.price;
  } else if (extra != nullptr && extra->percent > 0 && !is_owed() &&
             ticket.public_price > old_ticket(ticket.leg).public_price()) {
    // Otherwise a share of the fare could be bought for a short ride, and taken on a long one.
    unit.price = std::max(old.price, extra_at_current_price(at_, *extra, ticket).price);
  }
  chepiao::add_extra(ticket, std::move(unit));
  return {};
}

result<void> changed_products::add_extras(std::span<leg_request const> legs,
                                          std::span<std::string const> without,
                                          std::span<held_ticket> tickets) const {
  for (auto& t : tickets) {
    // Its own old leg comes first, so that the units keep their prices.
    for (auto i = std::size_t{0}; i <= old_.legs.size(); ++i) {
      auto const units = std::span{old_offer(i == 0 ? t.leg : i - 1).extras};
      for (auto k = std::size_t{0}; k < units.size(); ++k) {
        auto const nth = units_of(units.first(k), units[k].name.code);
        auto const comes_along =
            !units[k].is_seat_fee() && std::ranges::count(without, units[k].name.code) == 0;
        if (comes_along && units_of(t.offer->extras, units[k].name.code) == nth) {
          TRY(add_extra(units[k], nth, t));
        }
      }
    }
    // A seat that is not chosen again is not charged for again.
    if (legs[t.leg].seats.empty() || t.place != ticket_place::seat) {
      continue;
    }
    auto const& had = old_offer(t.leg).extras;
    auto const fee = std::ranges::find_if(had, &sold_extra::is_seat_fee);
    if (fee != had.end() && t.leg < old_.legs.size()) {
      chepiao::add_extra(t, *fee);
    } else if (!is_owed()) {
      add_seat_fee(at_, t);
    }
  }
  return {};
}

minor_units changed_products::carry_forfeit(minor_units difference_fee,
                                            std::span<held_ticket> tickets) const {
  auto const& b = at_.state;
  auto const is_same_fare = std::ranges::all_of(tickets, [&](held_ticket const& t) {
    return t.offer->product.code == old_offer(t.leg).product.code;
  });
  auto forfeit = minor_units{};
  for (auto const id : ticket_ids_in(old_.live)) {
    auto const t = b.ticket(id);
    auto const* const rules = rules_of(at_.rules, t);
    auto const fee =
        is_same_fare || is_owed() || rules == nullptr
            ? minor_units{}
            : refund_fee(*rules, terms_of(at_.rules.schedule, b, b.order(id.order), id.index),
                         at_.now)
                  .value_or(t.price());
    forfeit += std::max(fee, b.offer(t)->forfeit);
  }
  if (!is_owed()) {
    difference_fee = std::max(difference_fee, forfeit - total_price(tickets));
  }
  forfeit = forfeit - difference_fee;
  for (auto& t : tickets) {
    if (auto const share = std::min(forfeit, t.price); share > minor_units{}) {
      t.offer.edit().forfeit = share;
      forfeit = forfeit - share;
    }
  }
  return difference_fee;
}

}  // namespace chepiao
