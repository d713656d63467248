#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "catalog/fare/refusals.h"
#include "sales/booking/after_sale/added_infant.h"
#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/change_plan.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/expected_times.h"
#include "sales/command/product_refusals.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/sale_terms.h"

// Changing the extras of tickets, or adding an infant. The tickets are reissued in a new order, so
// payments, documents and reports treat it as any other change.

namespace chepiao {
namespace {

struct extras_plan {
  exchange replaces;
  minor_units credit{};
  instant pay_by = instant::max();
  std::vector<std::uint8_t> fee_free{};  // of the new tickets
  std::vector<std::uint8_t> lasting{};   // likewise
  quote_view cost{};
};

// The price of the units that `old` has and `fresh` has not.
minor_units price_of_removed(ticket_offer const& old, ticket_offer const& fresh) {
  auto kept = fresh.extras;
  auto sum = minor_units{};
  for (auto const& unit : old.extras) {
    if (auto const same = std::ranges::find(kept, unit); same != kept.end()) {
      kept.erase(same);
    } else {
      sum += unit.price;
    }
  }
  return sum;
}

class extras_planner {
 public:
  extras_planner(book const& b, sale const& s, change_extras const& request, instant now)
      : book_{b},
        sale_{s},
        request_{request},
        now_{now},
        at_{s.rules, {request.channel, now}},
        slot_{b.slot_of(request.order)},
        old_{b.view(slot_, order_status::ticketed, b.refunded(slot_))} {}

  result<extras_plan> plan(ticket_mask mask) {
    plan_.replaces = {.order = old_.order, .tickets = ticket_indices(mask), .keeps_places = true};
    plan_.credit = book_.worth(plan_.replaces.parts());
    auto& cost = plan_.cost;
    cost.order = old_.order;
    cost.money = old_.money;
    cost.asked_at = now_;
    auto is_unchanged = true;
    for (auto const index : plan_.replaces.tickets) {
      TRY(reissue(index));
      is_unchanged = is_unchanged && std::ranges::is_permutation(cost.tickets.back().offer->extras,
                                                                 old_.tickets[index].offer->extras);
    }
    if (is_unchanged && !request_.infant) return refuse(refusal_code::extras_unchanged, "tickets");
    if (!request_.part_of_journey) TRY(check_whole_journeys());
    plan_.pay_by = std::min(plan_.pay_by, hold_deadline(at_, places_));
    cost.promo = promo_use_of(cost.tickets);
    TRY(check_capacity(book_, sale_.rules, cost.tickets, plan_.replaces.parts()));
    if (request_.infant) TRY(add_infant(*request_.infant));
    cost.fee = plan_.replaces.difference_fee;
    auto const row = exchange_row{.old_order = {}, .credit = plan_.credit, .fee = cost.fee};
    cost.to_pay = row.due(total_price(cost.tickets));
    cost.to_return = row.left_over(total_price(cost.tickets));
    return std::move(plan_);
  }

 private:
  bool is_same_leg(std::size_t a, std::size_t b) const {
    return old_.tickets[a].leg == old_.tickets[b].leg &&
           old_.tickets[a].document == old_.tickets[b].document;
  }

  // The whole leg, of which the ticket may be a part.
  result<leg_place> place_of(std::uint8_t index) const {
    auto const& t = old_.tickets[index];
    if (t.place == ticket_place::none) return refuse(refusal_code::departure_cancelled);
    auto stops = stretch{t.from, t.to};
    for (auto const other : plan_.replaces.tickets) {
      if (is_same_leg(index, other)) {
        stops = {std::min(stops.from, old_.tickets[other].from),
                 std::max(stops.to, old_.tickets[other].to)};
      }
    }
    auto const& row = book_.departure(book_.ticket({old_.order, index}));
    return check_leg(book_, at_, row.id, stops, t.place_class, {});
  }

  // The infant shares the adult's rights after a disruption.
  result<void> add_infant(passenger_ref const& infant) {
    auto& tickets = plan_.cost.tickets;
    auto const adult = tickets;
    auto added =
        TRY(infant_tickets(book_, sale_, infant, plan_.replaces.parts(), adult, places_, now_));
    for (auto& each : added) {
      auto const carrier = std::ranges::find(adult, each.leg, &held_ticket::leg) - adult.begin();
      for (auto* const rights : {&plan_.fee_free, &plan_.lasting}) {
        if (std::ranges::count(*rights, carrier) > 0) {
          rights->push_back(static_cast<std::uint8_t>(tickets.size()));
        }
      }
      tickets.push_back(std::move(each));
    }
    return {};
  }

  // A unit that the ticket has keeps its price, and needs no check.
  result<void> add_extras(leg_place const& place,
                          std::span<extra_request const> requests,
                          std::vector<sold_extra> owned,
                          held_ticket& ticket) const {
    auto const who = passenger_of(ticket);
    auto const ride = ticket_price{.who = &who,
                                   .leg = &place,
                                   .stops = {ticket.from, ticket.to},
                                   .standard = {.public_price = ticket.public_price}};
    for (auto const& request : requests) {
      auto const is_it = [&](sold_extra const& unit) { return unit.name.code == request.code; };
      for (auto i = 0; (request.legs >> ticket.leg & 1U) != 0 && i < request.quantity; ++i) {
        auto const& has = ticket.offer->extras;
        if (auto const unit = std::ranges::find_if(owned, is_it); unit != owned.end()) {
          if (unit->is_seat_fee()) continue;
          add_extra(ticket, *unit);
          owned.erase(unit);
        } else if (auto const* const extra = TRY(find_extra(
                       at_, ride, request.code, {units_of(has, request.code), has.size()}))) {
          add_extra(ticket, sold_extra_of(*extra, extra_price(at_.rules.prices, *extra, ride)));
        }
      }
    }
    return {};
  }

  // Of the ticket as the change leaves it.
  std::size_t units_after(ticket_id id, std::string const& code) const {
    auto const& reissued = plan_.replaces.tickets;
    auto const found = std::ranges::find(reissued, id.index);
    auto const& offer =
        id.order == old_.order && found != reissued.end()
            ? plan_.cost.tickets[static_cast<std::size_t>(found - reissued.begin())].offer
            : book_.offer(book_.ticket(id));
    return units_of(offer->extras, code);
  }

  // What travels with a passenger is of no use on some legs of the journey only.
  result<void> check_whole_journey(party_journey const& journey) const {
    for (auto i = std::size_t{0}; i < plan_.cost.tickets.size(); ++i) {
      auto const id = ticket_id{old_.order, plan_.replaces.tickets[i]};
      auto const has_it = [&](journey_leg const& leg) { return leg.tickets.front() == id; };
      if (std::ranges::none_of(journey.legs, has_it)) continue;
      for (auto const& unit : plan_.cost.tickets[i].offer->extras) {
        auto const& code = unit.name.code;
        auto const lacks_it = [&](journey_leg const& leg) {
          return leg.runs() && now_ < expected_departure(leg.route) &&
                 units_after(leg.tickets.front(), code) == 0;
        };
        if (unit.category != extra_category::other && !unit.is_seat_fee() &&
            units_of(old_.tickets[id.index].offer->extras, code) == 0 &&
            std::ranges::any_of(journey.legs, lacks_it)) {
          return refuse(refusal_code::extra_for_part_of_journey, "extras." + code);
        }
      }
    }
    return {};
  }

  result<void> check_whole_journeys() const {
    for (auto const& plan : booking_plans(book_, sale_, slot_)) {
      for (auto const& journey : plan) {
        TRY(check_whole_journey(journey));
      }
    }
    return {};
  }

  result<void> reissue(std::uint8_t index) {
    auto const& old = old_.tickets[index];
    auto const request = std::ranges::find_if(
        request_.tickets, [&](auto const& each) { return is_same_leg(each.ticket, index); });
    auto const place = TRY(place_of(index));
    auto fresh = old;
    fresh.offer = sold_offer(book_, {old_.order, index});
    fresh.departure = place.id;
    fresh.price = old.price - old.offer->extras_price();
    fresh.offer.edit().extras.clear();
    places_.push_back(place);
    for (auto const& unit : old.offer->extras) {
      if (unit.is_seat_fee() || request_.infant) {
        add_extra(fresh, unit);
      }
    }
    if (auto const added = add_extras(place, request->extras, old.offer->extras, fresh); !added) {
      auto const position = static_cast<std::size_t>(request - request_.tickets.begin());
      return refuse(added.error().code, leg_field{position, "tickets"}("extras"));
    }
    auto const fee = fee_on_removed(index, fresh);
    fresh.offer.edit().forfeit = std::clamp(old.offer->forfeit - fee, minor_units{}, fresh.price);
    if (book_.is_fee_free(book_.order(slot_), index)) {
      plan_.fee_free.push_back(static_cast<std::uint8_t>(plan_.cost.tickets.size()));
    }
    if (book_.rights_of(book_.order(slot_), index).is_lasting) {
      plan_.lasting.push_back(static_cast<std::uint8_t>(plan_.cost.tickets.size()));
    }
    plan_.replaces.difference_fee += fee;
    plan_.cost.lines.push_back({.tickets = ticket_bit(index),
                                .price = old.price,
                                .new_price = fresh.price,
                                .difference_fee = fee});
    plan_.cost.tickets.push_back(std::move(fresh));
    return {};
  }

  minor_units fee_on_removed(std::uint8_t index, held_ticket const& fresh) {
    auto const& o = book_.order(slot_);
    auto const& old = old_.tickets[index];
    auto terms = terms_of(sale_.rules.schedule, book_, o, index);
    plan_.pay_by = std::min(plan_.pay_by, std::max(terms.departs, now_));
    terms.price = price_of_removed(*old.offer, *fresh.offer);
    auto const* const rules = rules_of(sale_.rules, book_.ticket(o, index));
    if (terms.price == minor_units{} || rules == nullptr ||
        now_ < fee_free_until(book_, o, index)) {
      return {};
    }
    return std::max(refund_fee(*rules, terms, now_).value_or(terms.price),
                    old.offer->forfeit - fresh.price);
  }

  book const& book_;
  sale const& sale_;
  change_extras const& request_;
  instant now_;
  point_of_sale at_;
  std::uint32_t slot_;
  order_view old_;
  extras_plan plan_{};
  std::vector<leg_place> places_{};  // one for each reissued ticket
};

result<ticket_mask> tickets_to_reissue(book const& b, change_extras const& request, instant now) {
  auto const slot = TRY(own_order(b, request.order, request.account));
  TRY(check_ticketed(b.order(slot), refusal_code::not_changeable));
  if (request.tickets.empty()) return refuse(refusal_code::invalid_field, "tickets");
  auto indices = std::vector<std::uint8_t>{};
  for (auto const& each : request.tickets) {
    indices.push_back(each.ticket);
  }
  auto const mask = TRY(wanted_tickets(b, slot, indices, request.quoted, now));
  TRY(check_reissue(b, slot, mask));
  if (b.slot_of(request.new_order) != book::kNone) {
    return refuse(refusal_code::invalid_field, "order");
  }
  return mask;
}

result<extras_plan> plan_extras(book const& b,
                                sale const& s,
                                change_extras const& request,
                                instant now) {
  auto const mask = TRY(tickets_to_reissue(b, request, now));
  auto planner = extras_planner{b, s, request, now};
  auto out = TRY(planner.plan(mask));
  if (out.cost.to_pay > minor_units{}) {
    TRY(check_unpaid_change(b, s, request.account, request.channel));
  }
  TRY(check_quoted(request.quoted, out.cost));
  return out;
}

}  // namespace

result<void> check_reissue(book const& b, std::uint32_t slot, ticket_mask tickets) {
  if (b.changes().is_changing(b.order(slot).id)) return refuse(refusal_code::change_pending);
  if ((tickets & b.checked_in(slot)).any()) return refuse(refusal_code::already_checked_in);
  if (booking_slots(b, slot).size() >= kOrdersPerBookingMax) {
    return refuse(refusal_code::too_many_changes);
  }
  return {};
}

result<quote_view> quote(book const& b, sale const& s, change_extras const& request, instant now) {
  return TRY(plan_extras(b, s, request, now)).cost;
}

result<outcome> decide(book const& b, sale const& s, change_extras const& request, instant now) {
  auto plan = TRY(plan_extras(b, s, request, now));
  auto const is_paid = plan.cost.to_pay == minor_units{};
  auto const id = request.new_order;
  auto out = outcome{
      .events = {},
      .answer = recorded_result{
          .order = id, .status = is_paid ? order_status::ticketed : order_status::reserved}};
  out.events.emplace_back(order_reserved{.order = id,
                                         .account = request.account,
                                         .money = plan.cost.money,
                                         .expires_at = plan.pay_by,
                                         .tickets = std::move(plan.cost.tickets),
                                         .replaces = plan.replaces,
                                         .promo = plan.cost.promo});
  if (is_paid) {
    out.events.emplace_back(tickets_changed{.order = id,
                                            .credit = plan.credit,
                                            .returned = plan.cost.to_return,
                                            .old_order = request.order});
    out.events.emplace_back(order_ticketed{id});
  }
  keep_fee_free(id, plan.fee_free, out.events);
  keep_lasting_right(id, plan.lasting, out.events);
  return out;
}

}  // namespace chepiao
