#include "sales/booking/after_sale/changed_products.h"

#include <algorithm>
#include <utility>

#include "catalog/fare/type_code.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/orders/passes.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/fares.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {

changed_products::changed_products(book const& b,
                                   point_of_sale const& at,
                                   replaced_legs const& old,
                                   ticket_set const& given_back)
    : book_{b}, at_{at}, old_{old}, given_back_{given_back}, tickets_{old.live} {
  add_to(tickets_, ticket_ids_in(old.lost));
  for (auto leg = std::size_t{0}; !pass_ && leg < old.legs.size(); ++leg) {
    if (auto const& use = old_offer(leg).pass) pass_ = usable_pass_of(b, use->pass);
  }
}

ticket_row changed_products::old_ticket(std::size_t leg) const {
  return book_.ticket(old_.legs[std::min(leg, old_.legs.size() - 1)].tickets.front());
}

ticket_offer const& changed_products::old_offer(std::size_t leg) const {
  return *book_.offer(old_ticket(leg));
}

minor_units changed_products::old_fares_paid() const {
  return sum_of(ticket_ids_in(tickets_), [&](ticket_id id) {
    return book_.ticket(id).price() - book_.offer(book_.ticket(id))->extras_price();
  });
}

product const* changed_products::owed_fare(leg_request const& request, std::size_t leg) const {
  auto const* const own = at_.rules.products->find(old_offer(leg).product.code, product_kind::fare);
  auto const is_wanted =
      own != nullptr && (request.product.empty() || request.product == own->name.code);
  return is_owed() && is_wanted ? own : nullptr;
}

result<void> changed_products::charge(leg_request const& request,
                                      std::size_t party_size,
                                      bool is_route_owed,
                                      ticket_price& ticket) const {
  auto const& products = *at_.rules.products;
  auto const& old = old_offer(ticket.leg_index);
  auto const is_for_passenger = [&](product const& fare) {
    return is_offered_on(at_, fare, *ticket.leg, type_code(ticket.who->type, ticket.who->category));
  };
  auto const* const owed = owed_fare(request, ticket.leg_index);
  auto const* const own = products.find(old.product.code, product_kind::fare);
  auto const keeps_own =
      owed != nullptr ||
      (request.product.empty() && own != nullptr && is_for_passenger(*own) &&
       std::cmp_greater_equal(contingent_left(book_, *own, ticket.leg->id, given_back_),
                              party_size));
  auto const* const fare = keeps_own ? own : find_fare(products, request.product);
  auto const field = leg_field{ticket.leg_index};
  if (fare == nullptr) return refuse(refusal_code::unknown_product, field("product"));
  charge_fare(at_, *fare, ticket);
  if (old.pass && pass_) {
    auto const paid_all = old_ticket(ticket.leg_index).price() == old.extras_price();
    auto const covered = is_route_owed && paid_all
                             ? ticket.leg->stops
                             : part_covered(at_.rules.schedule, *pass_->terms, *ticket.leg);
    if (covered) charge_pass(at_, *pass_, *covered, ticket);
  }
  if (ticket.fare_product != nullptr && !keeps_own && !ticket.who->on_lap &&
      !is_for_passenger(*fare)) {
    return refuse(refusal_code::product_not_offered, field("product"));
  }
  return {};
}

// A unit keeps what was paid for it on the old leg with the same number, if that had one.
result<void> changed_products::add_extra(sold_extra const& old,
                                         std::size_t nth,
                                         bool is_route_owed,
                                         ticket_price const& ride,
                                         held_ticket& ticket) const {
  auto const* const extra = at_.rules.products->find(old.name.code, product_kind::extra);
  if (extra != nullptr &&
      (!is_in_scope(extra->conditions.rides, ride_of(at_.rules.schedule, *ride.leg)) ||
       !has_seats_for(*extra, at_.rules.schedule, *ride.leg))) {
    return refuse(refusal_code::product_not_offered, "extras." + old.name.code);
  }
  auto const today = extra != nullptr ? extra_price(at_.rules.prices, *extra, ride) : old.price;
  auto unit = old;
  if (ticket.leg >= old_.legs.size() ||
      units_of(old_offer(ticket.leg).extras, old.name.code) <= nth) {
    unit.price = is_route_owed ? minor_units{} : today;
  } else if (extra != nullptr && extra->percent > 0 && !is_route_owed &&
             ticket.public_price > old_ticket(ticket.leg).public_price()) {
    // Otherwise a share of the fare could be bought for a short ride, and taken on a long one.
    unit.price = std::max(old.price, today);
  }
  chepiao::add_extra(ticket, std::move(unit));
  return {};
}

result<void> changed_products::complete(leg_request const& request,
                                        std::span<std::string const> without,
                                        bool is_route_owed,
                                        ticket_price const& ride,
                                        held_ticket& t) const {
  if (t.offer->pass && is_route_owed) {
    auto const& old = old_offer(t.leg).pass;
    t.offer.edit().pass->takes_ride = t.leg < old_.legs.size() && old && old->takes_ride;
  }
  if (!t.offer->product.code.empty() && owed_fare(request, t.leg) != nullptr) {
    t.offer.edit().is_outside_contingent = true;
  }
  // Its own old leg comes first, so that the units keep their prices.
  for (auto i = std::size_t{0}; i <= old_.legs.size(); ++i) {
    auto const units = std::span{old_offer(i == 0 ? t.leg : i - 1).extras};
    for (auto k = std::size_t{0}; k < units.size(); ++k) {
      auto const nth = units_of(units.first(k), units[k].name.code);
      auto const comes_along =
          !units[k].is_seat_fee() && std::ranges::count(without, units[k].name.code) == 0;
      if (comes_along && units_of(t.offer->extras, units[k].name.code) == nth) {
        TRY(add_extra(units[k], nth, is_route_owed, ride, t));
      }
    }
  }
  // A seat that is not chosen again is not charged for again.
  if (request.seats.empty() || t.place != ticket_place::seat) return {};
  auto const& had = old_offer(t.leg).extras;
  auto const paid = std::ranges::find_if(had, &sold_extra::is_seat_fee);
  if (paid != had.end() && t.leg < old_.legs.size()) {
    chepiao::add_extra(t, *paid);
  } else if (auto const* const fee = is_owed() ? nullptr : find_seat_fee(at_, ride)) {
    chepiao::add_extra(t, sold_extra_of(*fee, extra_price(at_.rules.prices, *fee, ride)));
  }
  return {};
}

minor_units changed_products::carry_forfeit(minor_units difference_fee,
                                            std::span<held_ticket> tickets) const {
  auto const& b = book_;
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
