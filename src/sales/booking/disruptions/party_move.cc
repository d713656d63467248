#include "sales/booking/disruptions/party_move.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "catalog/timetable/position.h"
#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/after_sale/change_plan.h"
#include "sales/booking/departures/run_progress.h"
#include "sales/booking/disruptions/kept_tickets.h"
#include "sales/booking/disruptions/operator_moves.h"
#include "sales/booking/disruptions/split_ticket.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/check_connections.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/find_seats.h"
#include "sales/booking/orders/find_stops.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/order_tax.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// Nothing for a ticket of release 0.1.0 whose service has left the timetable.
std::optional<station_pair> stations_of(timetable const& schedule,
                                        order_view const& order,
                                        std::size_t index) {
  if (auto const& leg = order.routes[index].current(); !leg.numbers.empty()) {
    return station_pair{leg.from.station.id, leg.to.station.id};
  }
  auto const& t = order.tickets[index];
  auto const* const train = schedule.find(t.departure.service);
  if (train == nullptr || std::to_underlying(t.to) >= train->calls.size()) {
    return std::nullopt;
  }
  return station_pair{train->calls[std::to_underlying(t.from)].at,
                      train->calls[std::to_underlying(t.to)].at};
}

// Does the new leg still connect with the booking's earlier and later legs?
bool fits_between_legs(book const& b,
                       sale const& s,
                       ticket_set const& party,
                       leg_place const& place) {
  auto const slot = b.slot_of(party.front().order);
  if (party.size() == 1 && !may_have_connections(b, slot)) {
    return true;
  }
  auto const route = expected_legs(s.rules.schedule, {&place, 1});
  return std::ranges::all_of(booking_plans(b, s, slot), [&](travel_plan const& plan) {
    return check_route_fits(s.rules, plan, party, route, leg_order::of_all_journeys).has_value();
  });
}

bool travels_there(book const& b, document_hash who, departure_id there) {
  auto found = false;
  b.visit_tickets_of(who, [&](std::uint32_t, ticket_row const& t) {
    found = b.departure(t).id == there;
    return !found;
  });
  return found;
}

// The party's old seats if somebody has paid for choosing one and all are free, or else any.
result<leg_parts> seats_after_move(sale const& s,
                                   leg_place const& place,
                                   std::span<held_ticket const> people,
                                   std::size_t seated) {
  auto same = leg_request{};
  auto who = place_seekers{.people = seated};
  auto has_paid = false;
  for (auto const& t : people) {
    has_paid = has_paid || std::ranges::any_of(t.offer->extras, &sold_extra::is_seat_fee);
    if (t.place != ticket_place::lap) {
      same.seats.push_back({t.coach, t.label});
      who.extras.push_back(extra_with_seats(*s.rules.products, *t.offer));
    }
  }
  if (has_paid) {
    if (auto found = find_seats(s, place, same, who, {})) {
      return found;
    }
  }
  return find_seats(s, place, leg_request{}, who, {});
}

void drop_seat_fee(held_ticket& t) {
  auto& offer = t.offer.edit();
  auto const fare = t.price - offer.extras_price();
  remove_extras(offer, &sold_extra::is_seat_fee);
  t.price = fare + offer.extras_price();
  offer.forfeit = std::min(offer.forfeit, t.price);
}

// A ticket as it was sold, and the stations between which it is to be moved.
struct ticket_to_move {
  held_ticket ticket;
  std::optional<station_pair> stations;
};

std::vector<ticket_to_move> tickets_to_move(book const& b, sale const& s, ticket_set const& party) {
  auto out = std::vector<ticket_to_move>{};
  for (auto const& part : party) {
    auto const slot = b.slot_of(part.order);
    auto const order = b.view(slot, b.order(slot).status, b.refunded(slot));
    for (auto const index : ticket_indices(part.tickets)) {
      out.push_back({order.tickets[index], stations_of(s.rules.schedule, order, index)});
      out.back().ticket.offer = sold_offer(b, {part.order, index});
    }
  }
  return out;
}

// Who changes seats on the way, or goes another one, is not moved as a party.
std::optional<leg_place> place_for(book const& b,
                                   point_of_sale const& at,
                                   std::span<ticket_to_move const> party,
                                   departure_id other) {
  auto const& [first, stations] = party.front();
  auto const* const train = at.rules.schedule.find(other.service);
  if (!stations || train == nullptr) return std::nullopt;
  for (auto const& [t, own] : party) {
    if (!own || own->from != stations->from || own->to != stations->to ||
        t.place_class != first.place_class || travels_there(b, t.document, other)) {
      return std::nullopt;
    }
  }
  auto const way = stretch_between(*train, *stations);
  if (!way) return std::nullopt;
  auto const place = check_leg(b, at, other, *way, first.place_class, {});
  return place ? std::optional{*place} : std::nullopt;
}

// The same people, class and fare in that place. None if one of them finds no seat there, or no
// room or seat for an extra.
std::vector<held_ticket> seated_in(book const& b,
                                   sale const& s,
                                   leg_place const& place,
                                   std::span<ticket_to_move const> party,
                                   ticket_set const& replaced) {
  auto people = std::vector<held_ticket>{};
  std::ranges::transform(party, std::back_inserter(people), &ticket_to_move::ticket);
  auto const seated = static_cast<std::size_t>(std::ranges::count_if(
      people, [](held_ticket const& t) { return t.place != ticket_place::lap; }));
  if (seated == 0 || seated > kPartyMax) return {};
  auto const found = seats_after_move(s, place, people, seated);
  if (!found) return {};
  auto const& schedule = s.rules.schedule;
  auto const& coaches = schedule.formations[place.coaches].coaches;
  auto next = found->front().seats.begin();
  for (auto& t : people) {
    t.leg = party.front().ticket.leg;
    t.departure = place.id;
    if (!t.offer->product.code.empty()) {  // the operator owes the fare, whatever is left of it
      t.offer.edit().is_outside_contingent = true;
    }
    t.from = place.stops.from;
    t.to = place.stops.to;
    t.boards_after =
        static_cast<std::uint8_t>(schedule.today(place.scheduled.departs) - place.id.day);
    if (t.place != ticket_place::lap) {
      auto const& seat = place.seats->seats[std::to_underlying(*next)];
      if (t.label != seat.label || t.coach != coaches[seat.coach].number) drop_seat_fee(t);
      t.place = ticket_place::seat;
      t.seat = *next++;
      t.coach = coaches[seat.coach].number;
      t.label = seat.label;
    }
  }
  if (!check_capacity(b, s.rules, people, replaced) ||
      is_any_holder_away(*s.rules.products, people)) {
    return {};
  }
  return people;
}

// Adds the order for the new tickets, in exchange for the party's, and returns its id.
order_id add_exchange(book const& b,
                      sale const& s,
                      ticket_set const& party,
                      order_reserved order,
                      instant now,
                      std::vector<event>& events) {
  auto const& [old, mask] = party.front();
  auto const others = ticket_set(party.begin() + 1, party.end());
  auto const id = moved_id(old, mask, order.tickets.front().departure);
  auto const seat_fees = b.worth(party) - total_price(order.tickets);
  order.order = id;
  order.account = b.owner(b.order(old));
  order.money = b.money(b.order(old));
  order.expires_at = now + s.rules.limits.hold_time;
  order.replaces = exchange{.order = old,
                            .tickets = ticket_indices(mask),
                            .others = others,
                            .is_split = order.tickets.front().leg != order.tickets.back().leg};
  order.promo = promo_use_of(order.tickets);
  events.emplace_back(std::move(order));
  events.emplace_back(tickets_changed{.order = id,
                                      .credit = b.worth(party),
                                      .returned = seat_fees,
                                      .cause = refund_cause::disruption,
                                      .old_order = old,
                                      .others = others});
  events.emplace_back(order_ticketed{id});
  return id;
}

// The tickets of a party on either side of a stop.
struct divided_party {
  std::vector<held_ticket> before;
  std::vector<ticket_id> origins;  // of each of those
  std::vector<ticket_to_move> rest;
};

divided_party divide_at(book const& b, sale const& s, ticket_set const& party, stop_index at) {
  auto const ids = ticket_ids_in(party);
  auto const& row = b.departure(b.ticket(ids.front()));
  auto const& route = *recorded_route(row);
  auto const add_rest = [&](divided_party& to, held_ticket t) {
    t.leg = 1;
    // It still named the seat of the first part, which may be somebody else's from here on.
    if (t.place == ticket_place::none) t.coach = t.label = std::string{};
    t.boards_after = static_cast<std::uint8_t>(
        std::max(0, s.rules.schedule.today(recorded_departure(row, t.from)) - row.id.day));
    auto const stations = station_pair{route.stops[position(t.from)].station.id,
                                       route.stops[position(t.to)].station.id};
    to.rest.push_back({std::move(t), stations});
  };
  auto out = divided_party{};
  auto next = ids.begin();
  for (auto& [t, stations] : tickets_to_move(b, s, party)) {
    auto const id = *next++;
    t.departure = row.id;
    if (at <= t.from) {
      add_rest(out, t);
      continue;
    }
    if (at < t.to) {
      auto parts = split_ticket(t, route, at);
      t = std::move(parts.first);
      add_rest(out, std::move(parts.second));
    }
    t.leg = 0;
    if (t.place == ticket_place::none) t.place = ticket_place::vacated;
    out.before.push_back(std::move(t));
    out.origins.push_back(id);
  }
  return out;
}

}  // namespace

party_move move_party(
    book const& b, sale const& s, ticket_set const& party, departure_id to, instant now) {
  auto const old = tickets_to_move(b, s, party);
  auto const place = place_for(b, operator_sale(s, now), old, to);
  if (!place || !fits_between_legs(b, s, party, *place)) return std::nullopt;
  auto tickets = seated_in(b, s, *place, old, party);
  if (tickets.empty()) return std::nullopt;
  auto events = std::vector<event>{};
  add_openings(s.rules, {&*place, 1}, events);
  auto const all = ticket_indices(ticket_mask::first(tickets.size()));
  auto const id = add_exchange(
      b, s, party, {.order = {}, .money = {}, .tickets = std::move(tickets)}, now, events);
  keep_fee_free(id, all, events);  // the passengers did not choose this departure
  return events;
}

party_move split_party(book const& b,
                       sale const& s,
                       ticket_set const& party,
                       stop_index at,
                       std::optional<departure_id> onward,
                       instant now) {
  auto [tickets, origins, rest] = divide_at(b, s, party, at);
  if (tickets.empty() || rest.empty()) return std::nullopt;
  auto const& row = b.departure(b.ticket(origins.front()));
  auto events = std::vector<event>{};
  if (onward) {
    // Later connections do not count: it is better to go on than to stay at the roadside.
    auto const place = place_for(b, operator_sale(s, now), rest, *onward);
    if (!place || place->departs() < expected_arrival(row, at)) return std::nullopt;
    auto const seated = seated_in(b, s, *place, rest, party);
    if (seated.empty()) return std::nullopt;
    add_openings(s.rules, {&*place, 1}, events);
    tickets.insert(tickets.end(), seated.begin(), seated.end());
  } else {
    std::ranges::transform(rest, std::back_inserter(tickets), &ticket_to_move::ticket);
  }
  auto const all = ticket_mask::first(tickets.size());
  auto const of_rest = all & ~ticket_mask::first(origins.size());
  auto const id = add_exchange(
      b, s, party, {.order = {}, .money = {}, .tickets = std::move(tickets)}, now, events);
  auto free = onward ? of_rest : ticket_mask{};
  for (auto i = std::size_t{0}; i < origins.size(); ++i) {
    auto const old = b.ticket(origins[i]);
    if (old.checked_in) {
      events.emplace_back(ticket_checked_in{.departure = row.id,
                                            .order = id,
                                            .ticket = static_cast<std::uint8_t>(i),
                                            .seen_at = now});
    } else if (!has_boarded(b, old, now)) {
      free.add(i);
    }
  }
  keep_fee_free(id, ticket_indices(free), events);
  if (!onward) events.emplace_back(keep_tickets({id, of_rest}, /*notifies=*/false));
  return events;
}

}  // namespace chepiao
