#include "sales/booking/change_plan.h"

#include <algorithm>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/check_children.h"
#include "sales/booking/check_party.h"
#include "sales/booking/check_passengers.h"
#include "sales/booking/leg_tickets.h"
#include "sales/booking/own_order.h"
#include "sales/booking/recorded_route.h"
#include "sales/booking/ticket_terms.h"
#include "sales/booking/wanted_tickets.h"

namespace chepiao {
namespace {

// What one passenger gives back: one ticket, or several for parts of one journey.
struct replaced {
  std::uint64_t tickets = 0;
  passenger_ref who;
  ticket_terms terms;
  after_sale_rules const* rules = nullptr;
  place_class_id place_class{};
  instant fee_free_until{};
};

// A change that the operator caused costs nothing, and leaves no mark on the new ticket.
result<change_cost> cost_of_replacing(replaced const& old, ticket_terms const& fresh, instant now) {
  if (now < old.fee_free_until) {
    return change_cost{.marks = old.terms.marks};
  }
  return cost_of_change(*old.rules, old.terms, fresh, now);
}

// Nor is a higher fare asked for the same journey.
void keep_fare(replaced const& old, ticket_terms const& fresh, held_ticket& ticket, instant now) {
  if (now < old.fee_free_until && fresh.from == old.terms.from && fresh.to == old.terms.to &&
      ticket.place_class == old.place_class &&
      old.who.on_lap == (ticket.place == ticket_place::lap)) {
    ticket.price = std::min(ticket.price, old.terms.price);
  }
}

void join(ticket_terms& whole, ticket_terms const& part) {
  whole.price += part.price;
  if (part.departs < whole.departs) {
    whole.departs = part.departs;
    whole.travel_day_ends = part.travel_day_ends;
    whole.travel_day = part.travel_day;
    whole.from = part.from;
  } else {
    whole.to = part.to;
  }
  whole.marks.changed = whole.marks.changed || part.marks.changed;
  whole.marks.eight_day_stain = whole.marks.eight_day_stain || part.marks.eight_day_stain;
  whole.marks.festival_stain = whole.marks.festival_stain || part.marks.festival_stain;
}

// Of one leg.
result<void> check_belong_together(book const& b, std::uint32_t slot, std::uint64_t wanted) {
  auto const& o = b.order(slot);
  auto const& first = b.ticket(o, static_cast<std::size_t>(std::countr_zero(wanted)));
  auto together = true;
  visit_tickets(wanted, [&](std::uint8_t index) {
    together = together && b.ticket(o, index).leg == first.leg;
  });
  if (!together) return refuse(refusal_code::invalid_field, "ticket_ids");
  return {};
}

result<std::vector<replaced>> replaced_by(
    book const& b, sale const& s, std::uint32_t slot, std::uint64_t wanted, instant now) {
  TRY(check_belong_together(b, slot, wanted));
  auto const& o = b.order(slot);
  auto out = std::vector<replaced>{};
  visit_tickets(wanted, [&](std::uint8_t index) {
    auto const& t = b.ticket(o, index);
    auto const terms = terms_of(s.rules.schedule, b, o, index);
    auto const free_until = fee_free_until(b, o, index);
    auto const same =
        std::ranges::find(out, t.document, [](replaced const& r) { return r.who.document; });
    if (same == out.end()) {
      out.push_back({.tickets = std::uint64_t{1} << index,
                     .who = {t.passenger, t.document, t.type, t.place == ticket_place::lap},
                     .terms = terms,
                     .rules = rules_of(s.rules, t),
                     .place_class = t.place_class,
                     .fee_free_until = free_until});
    } else {
      same->tickets |= std::uint64_t{1} << index;
      // The right ends when the first part that has it leaves.
      if (same->fee_free_until == instant{} ||
          (free_until != instant{} && free_until < same->fee_free_until)) {
        same->fee_free_until = free_until;
      }
      join(same->terms, terms);
    }
  });
  auto closed = false;  // nothing more is known of the journey, and the order may leave
  visit_tickets(wanted, [&](std::uint8_t index) {
    closed = closed || !b.departure(b.ticket(o, index)).stock;
  });
  if (closed) return refuse(refusal_code::change_too_late);
  auto const lawless = [&](replaced const& r) {
    return r.rules == nullptr && now >= r.fee_free_until;
  };
  if (std::ranges::any_of(out, lawless)) return refuse(refusal_code::not_changeable);
  return out;
}

// Who sat on the lap of somebody who stays gets a place, and pays for it.
std::vector<passenger_ref> party_of(std::vector<replaced> const& old) {
  auto const is_adult = [](replaced const& one) { return one.who.type != passenger_type::child; };
  auto laps = std::ranges::count_if(old, is_adult);
  auto party = std::vector<passenger_ref>{};
  for (auto const& one : old) {
    party.push_back(one.who);
    party.back().on_lap = one.who.on_lap && laps-- > 0;
  }
  return party;
}

ticket_terms fresh_terms(sale const& s, leg_place const& place, minor_units price, instant now) {
  auto out = terms_of(s.rules.schedule, place.id, place.stops,
                      terms_of(s.rules, place, now).boards_after, price, 0);
  out.departs += announced_delay(place.opened, place.stops.from);
  return out;
}

// The new order is paid while both journeys are still ahead, or the day of the old one is not over.
instant pay_by(sale const& s,
               std::vector<replaced> const& old,
               ticket_terms const& fresh,
               instant now) {
  auto until = std::min(now + s.rules.limits.hold_time, fresh.departs);
  for (auto const& one : old) {
    auto const by_rules = now < one.terms.departs ? one.terms.departs : one.terms.travel_day_ends;
    until = std::min(until, now < one.fee_free_until ? one.fee_free_until : by_rules);
  }
  return until;
}

void add_cost(change_plan& plan,
              replaced const& old,
              held_ticket& ticket,
              change_cost const& cost) {
  ticket.marks = to_byte(cost.marks);
  plan.credit += old.terms.price;
  plan.change_fee += cost.fee;
  plan.difference_fee += cost.difference_fee;
  plan.cost.lines.push_back({.tickets = old.tickets,
                             .price = old.terms.price,
                             .new_price = ticket.price,
                             .fee = cost.fee,
                             .difference_fee = cost.difference_fee});
}

void add_up(change_plan& plan) {
  auto price = minor_units{};
  for (auto const& ticket : plan.tickets) {
    price += ticket.price;
  }
  plan.cost.fee = plan.change_fee + plan.difference_fee;
  auto const row = exchange_row{.old_order = {}, .credit = plan.credit, .fee = plan.cost.fee};
  plan.cost.to_pay = row.due(price);
  plan.cost.to_return = row.left_over(price);
  plan.cost.tickets = plan.tickets;
}

}  // namespace

result<change_plan> plan_change(book const& b,
                                sale const& s,
                                change_tickets const& asked,
                                instant now) {
  auto const slot = TRY(own_order(b, asked.order, asked.account));
  auto const& o = b.order(slot);
  if (o.status == order_status::refunded || o.status == order_status::changed) {
    return refuse(refusal_code::already_refunded);
  }
  if (o.status != order_status::ticketed) return refuse(refusal_code::not_changeable);
  auto out = change_plan{};
  out.old_tickets = TRY(wanted_tickets(b, slot, asked.tickets, asked.quoted, now));
  if (b.changes().is_changing(slot)) return refuse(refusal_code::change_pending);
  if ((out.old_tickets & b.checked_in(slot)) != 0) return refuse(refusal_code::already_checked_in);
  auto const old = TRY(replaced_by(b, s, slot, out.old_tickets, now));

  out.place = TRY(check_leg(b, s, asked.leg.departure, {asked.leg.from, asked.leg.to},
                            asked.leg.place_class, now, {}));
  for (auto const& one : old) {  // whether it may be changed does not depend on the new price
    TRY(cost_of_replacing(one, fresh_terms(s, out.place, {}, now), now));
  }
  if (b.slot_of(asked.new_order) != book::kNone)
    return refuse(refusal_code::invalid_field, "order");

  auto const party = party_of(old);
  TRY(check_company(b, s, asked.account, party, {&out.place, 1}, asked.order));
  TRY(check_passengers(b, s, party, {&out.place, 1}, {o.first_ticket, out.old_tickets}));
  auto leg = asked.leg;
  leg.relay_parts_max = 1;  // a ticket for a ticket
  TRY(add_tickets(s, out.place, party, leg, 0, {}, now, out.tickets));
  TRY(check_children_left(
      b, s.rules.limits, {.order = slot, .tickets = out.old_tickets, .replacements = out.tickets}));
  for (auto i = std::size_t{0}; i < old.size(); ++i) {
    auto const fresh = fresh_terms(s, out.place, out.tickets[i].price, now);
    keep_fare(old[i], fresh, out.tickets[i], now);
    add_cost(out, old[i], out.tickets[i], TRY(cost_of_replacing(old[i], fresh, now)));
  }
  out.cost.order = o.id;
  out.cost.money = b.money(o);
  out.cost.asked_at = now;
  add_up(out);
  out.pay_by = pay_by(s, old, fresh_terms(s, out.place, {}, now), now);
  auto const unpaid = b.account(asked.account).unpaid;
  if (out.cost.to_pay > minor_units{} &&
      std::cmp_greater_equal(unpaid, s.rules.limits.unpaid_orders_per_account_max)) {
    return refuse(refusal_code::unpaid_order_exists);
  }
  TRY(check_quoted(asked.quoted, out.cost));
  return out;
}

}  // namespace chepiao
