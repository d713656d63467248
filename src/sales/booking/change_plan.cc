#include "sales/booking/change_plan.h"

#include <algorithm>
#include <utility>

#include "sales/booking/booking_orders.h"
#include "sales/booking/bundle_discounts.h"
#include "sales/booking/changed_products.h"
#include "sales/booking/check_capacity.h"
#include "sales/booking/check_children.h"
#include "sales/booking/check_connections.h"
#include "sales/booking/check_party.h"
#include "sales/booking/check_passengers.h"
#include "sales/booking/kept_promo.h"
#include "sales/booking/leg_fares.h"
#include "sales/booking/leg_tickets.h"
#include "sales/booking/lost_discounts.h"
#include "sales/booking/own_order.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/passes.h"
#include "sales/booking/promo_discount.h"
#include "sales/booking/recorded_route.h"
#include "sales/booking/replaced_legs.h"
#include "sales/booking/ticket_terms.h"
#include "sales/booking/wanted_tickets.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

// A change that the operator caused costs nothing, and leaves no mark on the new ticket. Otherwise
// the rules of every leg must allow it, and the dearest apply.
result<change_cost> cost_of_replacing(replaced_legs const& old,
                                      ticket_terms const& fresh,
                                      instant now) {
  auto out = change_cost{.marks = old.terms.marks};
  if (now < old.free_until) return out;
  for (auto const* const rules : old.rules) {
    auto const cost = TRY(cost_of_change(*rules, old.terms, fresh, now));
    if (cost.fee + cost.difference_fee >= out.fee + out.difference_fee) out = cost;
  }
  return out;
}

// The class of the longest old leg, or of one between the same stations. On a train without the
// former, also the cheapest.
bool is_comparable_class(sale const& s,
                         replaced_legs const& old,
                         leg_place const& place,
                         instant now) {
  auto const longest = std::ranges::max_element(old.legs, {}, [](journey_leg const& leg) {
    return leg.route.sold.to.at - leg.route.sold.from.at;
  });
  auto const is_old = [&](class_seats const& of) { return of.place_class == longest->place_class; };
  auto const is_like = [&](journey_leg const& leg) {
    return leg.place_class == place.seats->place_class &&
           leg.origin() == place.train->calls[std::to_underlying(place.stops.from)].at &&
           leg.destination() == place.train->calls[std::to_underlying(place.stops.to)].at;
  };
  if (is_old(*place.seats) || std::ranges::any_of(old.legs, is_like)) return true;
  auto const fare_in = [&](class_seats const& of) {
    auto there = place;
    there.seats = &of;
    auto const fare = leg_fare({s.rules, there, now, {}}, place.stops, old.who, 0, {});
    return fare ? fare->to_pay : ticket_row::kPriceMax;
  };
  return std::ranges::none_of(
      s.rules.schedule.formations[place.coaches].classes,
      [&](class_seats const& of) { return is_old(of) || fare_in(of) < fare_in(*place.seats); });
}

// Who sat on the lap of somebody who stays gets a place, and pays for it.
std::vector<passenger_ref> party_of(book const& b,
                                    tariff const& prices,
                                    std::vector<replaced_legs> const& old) {
  auto laps = std::ranges::count_if(
      old, [](replaced_legs const& one) { return one.who.type != passenger_type::child; });
  auto party = std::vector<passenger_ref>{};
  for (auto const& one : old) {
    party.push_back(one.who);
    party.back().on_lap = one.who.on_lap && laps-- > 0;
    resolve_type(prices, party.back());  // a type that is no longer sold pays as an adult
    if (auto const& pass = b.offer(b.ticket(one.legs.front().tickets.front()))->pass) {
      party.back().pass = pass->pass;
    }
  }
  return party;
}

// Of the whole new route, without a price.
ticket_terms fresh_terms(sale const& s, std::span<leg_place const> places, instant now) {
  auto const& place = places.front();
  auto out = terms_of(s.rules.schedule, place.id, place.stops,
                      terms_of(s.rules, place, now).boards_after, {}, 0);
  out.departs += announced_delay(place.opened, place.stops.from);
  out.to = places.back().train->calls[std::to_underlying(places.back().stops.to)].at;
  return out;
}

class change_planner {
 public:
  change_planner(book const& b,
                 sale const& s,
                 change_tickets const& request,
                 std::vector<replaced_legs> const& old,
                 instant now)
      : book_{b},
        sale_{s},
        request_{request},
        old_{old},
        now_{now},
        party_{party_of(b, s.rules.prices, old)} {
    for (auto const& one : old) {
      add_to(given_back_, ticket_ids_in(one.live));
      add_to(plan_.replaces.rebooks, ticket_ids_in(one.lost));
    }
    replaced_ = given_back_;
    add_to(replaced_, ticket_ids_in(plan_.replaces.rebooks));
    auto const main = replaced_.front().order;
    plan_.replaces.order = main;
    plan_.replaces.tickets = ticket_indices(mask_in(given_back_, main));
    plan_.replaces.others = of_other_orders(given_back_);
    plan_.credit = b.worth(given_back_);
    plan_.cost.order = main;
    plan_.cost.money = b.money(b.order(main));
    plan_.cost.asked_at = now;
    legs_.push_back(request.leg);
    legs_.insert(legs_.end(), request.onward.begin(), request.onward.end());
  }

  result<change_plan> plan() {
    TRY(check_new_legs());
    TRY(check_travellers());
    auto& tickets = plan_.cost.tickets;
    for (auto i = std::size_t{0}; i < legs_.size(); ++i) {
      legs_[i].relay_parts_max = 1;  // one ticket for each passenger and leg
      TRY(add_tickets(sale_, plan_.places[i], party_, legs_[i], static_cast<std::uint8_t>(i),
                      field_of(i), now_, tickets));
    }
    TRY(check_children_left(book_, sale_.rules, {given_back_, tickets}));
    for (auto i = std::size_t{0}; i < old_.size(); ++i) {
      TRY(set_fares(i));
    }
    plan_.cost.promo = keep_promo(book_, replaced_, tickets);
    plan_.pay_by = std::min(now_ + sale_.rules.limits.hold_time, fresh_.departs);
    for (auto i = std::size_t{0}; i < old_.size(); ++i) {
      TRY(add_cost(i));
    }
    TRY(check_capacity(book_, sale_.rules, tickets, given_back_));
    TRY(reclaim_discounts());
    plan_.cost.fee = plan_.replaces.fee + plan_.replaces.difference_fee;
    auto const row = exchange_row{.old_order = {}, .credit = plan_.credit, .fee = plan_.cost.fee};
    plan_.cost.to_pay = row.due(total_price(tickets));
    plan_.cost.to_return = row.left_over(total_price(tickets));
    return std::move(plan_);
  }

 private:
  leg_field field_of(std::size_t leg) const {
    return request_.booking_tickets.empty() ? leg_field{} : leg_field{leg};
  }

  ticket_set of_other_orders(ticket_set tickets) const {
    std::erase_if(tickets, [&](auto const& part) { return part.order == plan_.replaces.order; });
    return tickets;
  }

  result<void> check_new_legs() {
    if (std::cmp_greater(legs_.size(), sale_.rules.limits.legs_per_order_max)) {
      return refuse(refusal_code::invalid_field, "legs");
    }
    if (legs_.size() * party_.size() > book::kTicketsPerOrderMax) {
      return refuse(refusal_code::too_many_tickets, "legs");
    }
    for (auto const& leg : legs_) {
      auto const place = TRY(check_leg(book_, sale_, leg.departure, {leg.from, leg.to},
                                       leg.place_class, now_, field_of(plan_.places.size())));
      plan_.places.push_back(place);
    }
    fresh_ = fresh_terms(sale_, plan_.places, now_);
    for (auto const& one : old_) {  // whether it may be changed does not depend on the new price
      TRY(cost_of_replacing(one, fresh_, now_));
    }
    if (book_.slot_of(request_.new_order) != book::kNone) {
      return refuse(refusal_code::invalid_field, "order");
    }
    // The currency can change while a booking has only lost tickets.
    if (given_back_.empty() && plan_.cost.money != sale_.rules.schedule.money) {
      return refuse(refusal_code::already_refunded);
    }
    return {};
  }

  result<void> check_travellers() const {
    TRY(check_company(book_, sale_, request_.account, party_, plan_.places, plan_.replaces.order));
    auto const slots = ticket_slots(book_, given_back_);
    TRY(check_passengers(book_, sale_, party_, plan_.places, {slots}));
    auto const route = expected_legs(sale_.rules.schedule, plan_.places);
    TRY(check_route_connects(sale_.rules, route));
    for (auto const& one : old_) {
      TRY(check_route_fits(sale_.rules, *one.plan, replaced_, route));
    }
    return {};
  }

  // Whether the operator owes this passenger the new route at the old fare.
  bool keeps_fare(std::size_t passenger) const {
    auto const& old = old_[passenger];
    return now_ < old.free_until && fresh_.from == old.terms.from && fresh_.to == old.terms.to &&
           old.who.on_lap == party_[passenger].on_lap &&
           std::ranges::all_of(
               plan_.places,
               [&](leg_place const& place) {
                 return is_comparable_class(sale_, old, place, now_);
               });
  }

  // Changes name no channel, so products are sold as on the web.
  pricing terms() const { return {book_, sale_.rules, plan_.places, sales_channel::web, now_}; }

  // One for each leg.
  std::vector<held_ticket> tickets_of(std::size_t passenger) const {
    auto own = std::vector<held_ticket>{};
    for (auto leg = std::size_t{0}; leg < legs_.size(); ++leg) {
      own.push_back(plan_.cost.tickets[leg * party_.size() + passenger]);
    }
    return own;
  }

  void set_tickets(std::size_t passenger, std::vector<held_ticket> own) {
    for (auto leg = std::size_t{0}; leg < legs_.size(); ++leg) {
      plan_.cost.tickets[leg * party_.size() + passenger] = std::move(own[leg]);
    }
  }

  result<void> set_fares(std::size_t passenger) {
    auto const& old = old_[passenger];
    auto const at = terms();
    auto const products = changed_products{at, old, given_back_};
    auto own = tickets_of(passenger);
    TRY(products.set_fares(legs_, party_.size(), keeps_fare(passenger), own));
    auto const orders = booking_slots(book_, book_.slot_of(plan_.replaces.order)).size();
    auto const is_same_way = fresh_.from == old.terms.from && fresh_.to == old.terms.to;
    auto const is_owed = now_ < old.free_until;
    auto const stays_with_group = is_owed || plan_.places.front().id == old.legs.front().departure;
    carry_bundle_discounts(
        at, party_[passenger], old, is_same_way || is_owed,
        stays_with_group ? kPartyMax : party_.size(),
        static_cast<std::uint16_t>(kFirstBundleOfChanges + orders * kPartyMax + passenger), own);
    set_tickets(passenger, std::move(own));
    return {};
  }

  result<void> reclaim_discounts() {
    if (std::ranges::all_of(old_, [&](auto const& one) { return now_ < one.free_until; })) {
      return {};
    }
    auto const reclaimed = TRY(
        discounts_to_reclaim(book_, book_.slot_of(plan_.replaces.order),
                             {.removed = given_back_, .excused = {}, .added = plan_.cost.tickets}));
    plan_.cost.reclaimed = reclaimed;
    plan_.cost.lines.front().fee += reclaimed;
    plan_.replaces.fee += reclaimed;
    plan_.replaces.reclaimed = reclaimed;
    return {};
  }

  // An upgrade to another fare is the passenger's choice, also when the change itself is owed.
  bool names_other_fare(std::size_t passenger) const {
    auto const& first = old_[passenger].legs.front().tickets.front();
    auto const& had = book_.offer(book_.ticket(first))->product.code;
    return std::ranges::any_of(tickets_of(passenger), [&](held_ticket const& t) {
      return !legs_[t.leg].product.empty() && t.offer->product.code != had;
    });
  }

  // A lost ride went back to its pass, which may have been refunded as unused since.
  minor_units fares_of_ended_pass(replaced_legs const& old) const {
    auto sum = minor_units{};
    for (auto const id : ticket_ids_in(old.lost)) {
      auto const& use = book_.offer(book_.ticket(id))->pass;
      sum += use && find_open_pass(book_, use->pass) == nullptr ? use->fare : minor_units{};
    }
    return sum;
  }

  // Extras that stay behind are refunded by their ticket's terms, and the rest is changed.
  result<change_cost> cost_with_extras_left(replaced_legs old, ticket_terms const& fresh) const {
    auto left = old.terms;
    left.price = {};
    for (auto const id : ticket_ids_in(old.live)) {
      for (auto const& unit : book_.offer(book_.ticket(id))->extras) {
        if (!unit.is_seat_fee() &&
            std::ranges::count(request_.without_extras, unit.name.code) > 0) {
          left.price += unit.price;
        }
      }
    }
    auto fee = minor_units{};
    if (left.price > minor_units{} && now_ >= old.free_until) {
      for (auto const* const rules : old.rules) {
        fee = std::max(fee, refund_fee(*rules, left, now_).value_or(left.price));
      }
    }
    old.terms.price = old.terms.price - left.price;
    auto cost = TRY(cost_of_replacing(old, fresh, now_));
    cost.difference_fee += fee;
    return cost;
  }

  result<void> add_cost(std::size_t passenger) {
    auto const& old = old_[passenger];
    auto const at = terms();
    auto const products = changed_products{at, old, given_back_};
    auto own = tickets_of(passenger);
    auto const old_fares = old.terms.price + book_.worth(old.lost) - products.old_extras_price();
    auto const excess = total_price(own) - old_fares - fares_of_ended_pass(old);
    if (excess > minor_units{} && keeps_fare(passenger) && !names_other_fare(passenger)) {
      spread_discount(excess, own);
      plan_.cost.promo = promo_share(book_, replaced_);  // the old fare has the old discount
    }
    TRY(products.add_extras(legs_, request_.without_extras, own));
    auto fresh = fresh_;
    fresh.price = total_price(own);
    auto cost = TRY(cost_with_extras_left(old, fresh));
    cost.difference_fee = products.carry_forfeit(cost.difference_fee, own);
    for (auto& t : own) {
      t.marks = to_byte(cost.marks);
    }
    set_tickets(passenger, std::move(own));
    plan_.replaces.fee += cost.fee;
    plan_.replaces.difference_fee += cost.difference_fee;
    plan_.cost.lines.push_back({.tickets = mask_in(old.live, plan_.replaces.order),
                                .price = old.terms.price,
                                .new_price = fresh.price,
                                .fee = cost.fee,
                                .difference_fee = cost.difference_fee,
                                .others = of_other_orders(old.live)});
    // It is paid while both journeys are still ahead, or the day of the old one is not over.
    auto const by_rules = now_ < old.terms.departs ? old.terms.departs : old.terms.travel_day_ends;
    plan_.pay_by = std::min(plan_.pay_by, now_ < old.free_until ? old.free_until : by_rules);
    return {};
  }

  book const& book_;
  sale const& sale_;
  change_tickets const& request_;
  std::vector<replaced_legs> const& old_;
  instant now_;
  std::vector<passenger_ref> party_;
  std::vector<leg_request> legs_;
  ticket_set given_back_;
  ticket_set replaced_;  // those, and the lost tickets
  ticket_terms fresh_{};
  change_plan plan_{};
};

}  // namespace

result<change_plan> plan_change(book const& b,
                                sale const& s,
                                change_tickets const& request,
                                instant now) {
  auto const slot = TRY(own_order(b, request.order, request.account));
  auto const plans = booking_plans(b, s, slot);
  auto const old = TRY(legs_to_replace(b, s, plans, request, now));
  if (booking_slots(b, slot).size() >= kOrdersPerBookingMax) {
    return refuse(refusal_code::too_many_changes);
  }
  auto planner = change_planner{b, s, request, old, now};
  auto out = TRY(planner.plan());
  auto const unpaid = b.account(request.account).unpaid;
  // Another hold must not strand somebody whose train was cancelled.
  if (out.cost.to_pay > minor_units{} && out.replaces.rebooks.empty() &&
      std::cmp_greater_equal(unpaid, s.rules.limits.unpaid_orders_per_account_max)) {
    return refuse(refusal_code::unpaid_order_exists);
  }
  TRY(check_quoted(request.quoted, out.cost));
  return out;
}

}  // namespace chepiao
