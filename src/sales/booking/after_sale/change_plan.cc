#include "sales/booking/after_sale/change_plan.h"

#include <algorithm>
#include <utility>

#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/change_fee.h"
#include "sales/booking/after_sale/change_pricing.h"
#include "sales/booking/after_sale/check_children.h"
#include "sales/booking/after_sale/replaced_legs.h"
#include "sales/booking/after_sale/seat_change.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/check_connections.h"
#include "sales/booking/orders/check_party.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/booking/orders/leg_tickets.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/order_size.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// Who sat on the lap of somebody who stays gets a place, and pays for it.
std::vector<passenger_ref> party_of(tariff const& prices, std::vector<replaced_legs> const& old) {
  auto laps = std::ranges::count_if(
      old, [](replaced_legs const& one) { return one.who.type != passenger_type::child; });
  auto party = std::vector<passenger_ref>{};
  for (auto const& one : old) {
    party.push_back(one.who);
    party.back().on_lap = one.who.on_lap && laps-- > 0;
    resolve_type(prices, party.back());  // a type that is no longer sold pays as an adult
  }
  return party;
}

class change_planner {
 public:
  change_planner(book const& b,
                 sale const& s,
                 change_tickets const& request,
                 std::vector<replaced_legs> const& old,
                 booking_prices& prices)
      : book_{b},
        sale_{s},
        request_{request},
        old_{old},
        prices_{prices},
        at_{prices.at()},
        now_{at_.now},
        party_{party_of(s.rules.prices, old)} {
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
    plan_.cost.asked_at = now_;
    legs_.push_back(request.leg);
    legs_.insert(legs_.end(), request.onward.begin(), request.onward.end());
  }

  result<change_plan> plan() {
    TRY(check_new_legs());
    if (!is_seat_change_) TRY(check_travellers());
    auto& tickets = plan_.cost.tickets;
    auto const seated = party_with_seat_extras();
    for (auto i = std::size_t{0}; i < legs_.size(); ++i) {
      legs_[i].relay_parts_max = 1;  // one ticket for each passenger and leg
      TRY(add_tickets(sale_, at_, plan_.places[i], seated, legs_[i], static_cast<std::uint8_t>(i),
                      field_of(i), tickets));
    }
    TRY(check_children_left(book_, sale_.rules, {given_back_, tickets}));
    plan_.pay_by = std::min(hold_deadline(at_, plan_.places), fresh_.departs);
    for (auto const& one : old_) {
      plan_.cost.lines.push_back({.tickets = mask_in(one.live, plan_.replaces.order),
                                  .price = one.terms.price,
                                  .others = of_other_orders(one.live)});
      // It is paid while both journeys are still ahead, or the day of the old one is not over.
      auto const by_rules =
          now_ < one.terms.departs ? one.terms.departs : one.terms.travel_day_ends;
      plan_.pay_by = std::min(plan_.pay_by, now_ < one.free_until ? one.free_until : by_rules);
    }
    if (is_seat_change_) {
      keep_tickets();
    } else {
      TRY(price_change(book_, prices_,
                       {request_, old_, party_, legs_, given_back_, replaced_, fresh_}, plan_));
      if (request_.leg.seats.empty() && is_any_holder_away(*sale_.rules.products, tickets)) {
        plan_.fee_free = ticket_indices(ticket_mask::first(tickets.size()));
      }
    }
    TRY(check_capacity(book_, sale_.rules, tickets, given_back_));
    for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
      plan_.cost.lines[i % party_.size()].new_price += tickets[i].price;
    }
    plan_.cost.promo = promo_use_of(tickets);
    plan_.cost.fee = plan_.replaces.fee + plan_.replaces.difference_fee;
    auto const row = exchange_row{.old_order = {}, .credit = plan_.credit, .fee = plan_.cost.fee};
    plan_.cost.to_pay = row.due(total_price(tickets));
    plan_.cost.to_return = row.left_over(total_price(tickets)) + plan_.cost.restored;
    return std::move(plan_);
  }

 private:
  leg_field field_of(std::size_t leg) const {
    return request_.booking_tickets.empty() ? leg_field{} : leg_field{leg};
  }

  // Extras come along when the new tickets are priced, but some decide where their holders sit.
  std::vector<passenger_ref> party_with_seat_extras() const {
    auto out = party_;
    for (auto i = std::size_t{0}; i < out.size(); ++i) {
      for (auto const& leg : old_[i].legs) {
        auto const& sold = *book_.offer(book_.ticket(leg.tickets.front()));
        auto const* const extra = extra_with_seats(*sale_.rules.products, sold);
        if (extra != nullptr &&
            std::ranges::count(request_.without_extras, extra->name.code) == 0) {
          out[i].extras.push_back({extra->name.code});
        }
      }
    }
    return out;
  }

  ticket_set of_other_orders(ticket_set tickets) const {
    std::erase_if(tickets, [&](auto const& part) { return part.order == plan_.replaces.order; });
    return tickets;
  }

  result<void> check_new_legs() {
    if (std::cmp_greater(legs_.size(), sale_.rules.limits.legs_per_order_max)) {
      return refuse(refusal_code::invalid_field, "legs");
    }
    if (legs_.size() * party_.size() > kOrderTicketsMax) {
      return refuse(refusal_code::too_many_tickets, "legs");
    }
    for (auto const& leg : legs_) {
      auto const place = TRY(check_leg(book_, at_, leg.departure, {leg.from, leg.to},
                                       leg.place_class, field_of(plan_.places.size())));
      plan_.places.push_back(place);
    }
    fresh_ = new_ticket_terms(sale_.rules.schedule, plan_.places.front());
    fresh_.to = plan_.places.back().scheduled.to;
    is_seat_change_ = request_.without_extras.empty() &&
                      is_seat_change(book_, old_, legs_, plan_.places) &&
                      std::ranges::equal(
                          old_, party_, {}, [](auto const& one) { return one.who.on_lap; },
                          &passenger_ref::on_lap);
    for (auto const& one : old_) {  // whether it may be changed does not depend on the new price
      if (!is_seat_change_) TRY(fee_of_change(book_, one, fresh_, {}, now_));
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

  void keep_tickets() {
    auto& tickets = plan_.cost.tickets;
    auto const rides = prices_of(tickets, plan_.places, party_);
    for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
      auto const old = old_[i % party_.size()].legs[tickets[i].leg].tickets.front();
      keep_all_but_seat(book_, at_, old, rides[i], tickets[i]);
      if (book_.is_fee_free(book_.order(old.order), old.index)) {
        plan_.fee_free.push_back(static_cast<std::uint8_t>(i));
      }
      if (book_.rights_of(book_.order(old.order), old.index).is_lasting) {
        plan_.lasting.push_back(static_cast<std::uint8_t>(i));
      }
    }
  }

  book const& book_;
  sale const& sale_;
  change_tickets const& request_;
  std::vector<replaced_legs> const& old_;
  booking_prices& prices_;
  point_of_sale const& at_;
  instant now_;
  std::vector<passenger_ref> party_;
  std::vector<leg_request> legs_;
  ticket_set given_back_;
  ticket_set replaced_;   // those, and the lost tickets
  ticket_terms fresh_{};  // of the whole new route, without a price
  bool is_seat_change_ = false;
  change_plan plan_{};
};

}  // namespace

void keep_fee_free(order_id order,
                   std::vector<std::uint8_t> const& tickets,
                   std::vector<event>& events) {
  if (tickets.empty()) return;
  events.emplace_back(order_affected{.order = order,
                                     .change = order_change::schedule_changed,
                                     .tickets = tickets,
                                     .fee_free = tickets,
                                     .notifies = false});
}

void keep_lasting_right(order_id order,
                        std::vector<std::uint8_t> const& tickets,
                        std::vector<event>& events) {
  if (tickets.empty()) return;
  events.emplace_back(order_affected{.order = order,
                                     .change = order_change::delayed,
                                     .tickets = {},
                                     .fee_free = tickets,
                                     .notifies = false,
                                     .is_lasting = true});
}

result<change_plan> plan_change(book const& b,
                                sale const& s,
                                change_tickets const& request,
                                instant now) {
  auto const slot = TRY(own_order(b, request.order, request.account));
  auto prices = booking_prices{b, s, slot, {request.channel, now}};
  auto const old = TRY(legs_to_replace(b, s, prices.plans(), request, now));
  auto planner = change_planner{b, s, request, old, prices};
  auto out = TRY(planner.plan());
  // Another hold must not strand somebody whose train was cancelled.
  if (out.cost.to_pay > minor_units{} && out.replaces.rebooks.empty()) {
    TRY(check_unpaid_change(b, s, request.account, request.channel));
  }
  TRY(check_quoted(request.quoted, out.cost));
  return out;
}

}  // namespace chepiao
