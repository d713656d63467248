#include "sales/booking/after_sale/replaced_legs.h"

#include <algorithm>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/after_sale/compensated_tickets.h"
#include "sales/booking/after_sale/ticket_terms.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/disruptions/journey_rights.h"
#include "sales/booking/orders/booking_orders.h"

namespace chepiao {
namespace {

// The tickets of one leg of one order.
result<std::vector<ticket_id>> named_in_order(book const& b,
                                              change_tickets const& request,
                                              instant now) {
  auto const slot = b.slot_of(request.order);
  TRY(check_ticketed(b.order(slot), refusal_code::not_changeable));
  if (b.order(slot).tickets == 0) return refuse(refusal_code::not_changeable);  // a card
  auto const mask = TRY(wanted_tickets(b, slot, request.tickets, request.quoted, now));
  if (b.changes().is_changing(request.order)) return refuse(refusal_code::change_pending);
  auto out = ticket_ids_in({{request.order, mask}});
  if (std::ranges::any_of(out, [&](ticket_id id) { return used_from(b, id) <= now; })) {
    return refuse(refusal_code::already_checked_in);
  }
  if (b.ticket(out.front()).leg != b.ticket(out.back()).leg) {
    return refuse(refusal_code::invalid_field, "ticket_ids");
  }
  return out;
}

result<std::vector<ticket_id>> named_in_booking(book const& b,
                                                change_tickets const& request,
                                                instant now) {
  if (request.quoted && now >= request.quoted->valid_until) {
    return refuse(refusal_code::quote_expired);
  }
  auto const named = TRY(tickets_of_booking(b, b.slot_of(request.order), request.booking_tickets));
  for (auto const& part : named) {
    auto const& order = b.order(part.order);
    if (order.status == order_status::reserved || order.is_abandoned()) {
      return refuse(refusal_code::not_changeable);
    }
    TRY(check_not_compensated(b.compensated(b.slot_of(part.order)), part.tickets));
    if (b.changes().is_changing(part.order)) return refuse(refusal_code::change_pending);
  }
  return request.booking_tickets;
}

// The run of named legs that has this ticket.
result<replaced_legs> legs_around(std::span<travel_plan const> plans,
                                  ticket_set const& named,
                                  ticket_id ticket) {
  auto const is_named = [&](journey_leg const& leg) {
    return std::ranges::any_of(leg.tickets, [&](ticket_id id) { return has_ticket(named, id); });
  };
  for (auto const& plan : plans) {
    for (auto const& journey : plan) {
      auto first = std::ranges::find_if(journey.legs, [&](journey_leg const& leg) {
        return std::ranges::count(leg.tickets, ticket) > 0;
      });
      if (first == journey.legs.end()) continue;
      auto const end = std::find_if_not(first, journey.legs.end(), is_named);
      while (first != journey.legs.begin() && is_named(*(first - 1))) {
        --first;
      }
      return replaced_legs{.who = journey.passengers.front(), .plan = &plan, .legs = {first, end}};
    }
  }
  return refuse(refusal_code::already_refunded);
}

result<void> add_old_terms(book const& b, sale const& s, replaced_legs& old, instant now) {
  auto const first = old.legs.front().tickets.front();
  old.who.on_lap = b.ticket(first).place == ticket_place::lap;
  old.terms = terms_of(s.rules.schedule, b, b.order(first.order), first.index);
  for (auto const& leg : old.legs) {
    auto const is_lost = leg.state == leg_state::lost;
    add_to(is_lost ? old.lost : old.live, leg.tickets);
    old.rules.push_back(rules_of(s.rules, b.ticket(leg.tickets.front())));
    for (auto const id : leg.tickets) {
      if (!is_lost && used_from(b, id) <= now) return refuse(refusal_code::already_checked_in);
      if (!b.departure(b.ticket(id)).stock) return refuse(refusal_code::change_too_late);
      auto const part = terms_of(s.rules.schedule, b, b.order(id.order), id.index);
      old.terms.to = part.to;
    }
  }
  old.terms.price = b.worth(old.live);
  return {};
}

// A new route for the broken journey may need the later ones out of its way.
bool follows_broken_journey(book const& b, replaced_legs const& old, instant now) {
  for (auto const& journey : *old.plan) {
    if (std::ranges::count(journey.legs, old.legs.front().tickets, &journey_leg::tickets) > 0)
      break;
    auto const& last = journey.legs.back();
    if (last.state != leg_state::valid && now < leg_free_until(b, last)) return true;
  }
  return false;
}

instant replaced_free_until(book const& b, replaced_legs const& old, instant now) {
  auto const without_fee = free_together(b, {old.plan, 1}, old.live, now);
  auto const makes_room = follows_broken_journey(b, old, now);
  auto until = instant::max();
  for (auto const& leg : old.legs) {
    if (!makes_room && !has_ticket(without_fee, leg.tickets.front())) return {};
    until = std::min(until, leg_unused_until(b, *old.plan, leg, now));
  }
  return until;
}

// Two changes that are each possible could break the journey together.
bool has_unpaid_change(book const& b, std::uint32_t slot, document_hash passenger) {
  return std::ranges::any_of(booking_slots(b, slot), [&](std::uint32_t each) {
    auto const& o = b.order(each);
    for (auto i = std::size_t{0}; o.status == order_status::reserved && i < o.tickets; ++i) {
      if (b.ticket(o, i).document == passenger) return true;
    }
    return false;
  });
}

}  // namespace

result<std::vector<replaced_legs>> legs_to_replace(book const& b,
                                                   sale const& s,
                                                   std::span<travel_plan const> plans,
                                                   change_tickets const& request,
                                                   instant now) {
  auto const tickets = TRY(request.booking_tickets.empty() ? named_in_order(b, request, now)
                                                           : named_in_booking(b, request, now));
  auto named = ticket_set{};
  add_to(named, tickets);
  auto out = std::vector<replaced_legs>{};
  for (auto const ticket : tickets) {
    auto old = TRY(legs_around(plans, named, ticket));
    auto const known = std::ranges::find(out, old.plan, &replaced_legs::plan);
    if (known == out.end()) {
      out.push_back(std::move(old));
    } else if (known->legs.data() != old.legs.data()) {
      return refuse(refusal_code::invalid_field, "ticket_ids");
    }
  }
  for (auto& old : out) {
    if (has_unpaid_change(b, b.slot_of(request.order), old.who.document)) {
      return refuse(refusal_code::change_pending);
    }
  }
  for (auto& old : out) {
    TRY(add_old_terms(b, s, old, now));
    old.free_until = replaced_free_until(b, old, now);
  }
  if (booking_slots(b, b.slot_of(request.order)).size() >= kOrdersPerBookingMax) {
    return refuse(refusal_code::too_many_changes);
  }
  return out;
}

}  // namespace chepiao
