#include <algorithm>
#include <bit>
#include <functional>
#include <numeric>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "sales/booking/after_sale/booking_prices.h"
#include "sales/booking/decide.h"
#include "sales/booking/departures/check_operation.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/disruptions/protect_journeys.h"
#include "sales/booking/orders/booking_orders.h"
#include "sales/booking/orders/check_capacity.h"
#include "sales/booking/orders/check_connections.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/find_seats.h"
#include "sales/booking/orders/find_stops.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/booking/waitlist/waitlist_change.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// Tickets of the order that are there and cannot be travelled with.
std::uint64_t affected(book const& b, std::uint32_t slot, departure_row const& row) {
  auto const& o = b.order(slot);
  auto const live = o.status == order_status::reserved || o.status == order_status::ticketed;
  auto const gone = b.refunded(slot);
  auto mask = std::uint64_t{0};
  for (auto i = std::size_t{0}; live && i < o.tickets; ++i) {
    auto const& t = b.ticket(o, i);
    auto const kept = t.place != ticket_place::none && row.carries(t.from, t.to);
    if ((gone & ticket_bit(i)) == 0 && b.departure(t).id == row.id && !kept) {
      mask |= ticket_bit(i);
    }
  }
  return with_companions(b, slot, mask) & ~listed_tickets(b.compensated(slot));
}

// The orders with such tickets: who bought first comes first.
std::vector<std::uint32_t> affected_orders(book const& b, departure_row const& row) {
  auto slots = std::vector<std::uint32_t>{};
  for (auto const slot : row.orders) {
    if (b.is_order(slot) && affected(b, slot, row) != 0) {
      slots.push_back(slot);
    }
  }
  std::ranges::sort(slots, {}, [&](std::uint32_t slot) {
    return std::pair{b.order(slot).created_at(), b.order(slot).id};
  });
  slots.erase(std::ranges::unique(slots).begin(), slots.end());
  return slots;
}

// The affected tickets of this order, then those of its booking that share their fate: a change can
// leave a party in several orders. They have the same class, and the same stops or no adult.
ticket_set affected_party(book const& b, order_tickets own, departure_row const& row) {
  auto const first_of = [&](order_tickets part) { return b.ticket(ticket_ids_in({part}).front()); };
  auto const has_adult = [&](order_tickets part) {
    return std::ranges::any_of(ticket_ids_in({part}), [&](ticket_id id) {
      return b.ticket(id).type != passenger_type::child;
    });
  };
  auto others = ticket_set{};
  for (auto const slot : booking_slots(b, b.slot_of(own.order))) {
    auto const part = order_tickets{b.order(slot).id, affected(b, slot, row)};
    if (part.order == own.order || part.tickets == 0 ||
        b.order(slot).status != order_status::ticketed) {
      continue;
    }
    auto const ours = first_of(own);
    auto const theirs = first_of(part);
    if (ours.place_class == theirs.place_class &&
        ((ours.from == theirs.from && ours.to == theirs.to) || !has_adult(own) ||
         !has_adult(part))) {
      others.push_back(part);
    }
  }
  std::ranges::sort(others, {}, &order_tickets::order);
  return ticket_set_of(own, others);
}

// Nobody draws it, and nobody guesses it who does not know the old order's. Of the same order other
// tickets may follow to the same departure when this one is over.
order_id moved_id(order_id old, std::uint64_t tickets, departure_id to) {
  auto text = byte_writer{};
  text.put(old.high);
  text.put(old.low);
  text.put(tickets);
  text.put(to.service);
  text.put(to.day.days);
  auto const digest = sha256_of(text.bytes());
  auto in = byte_reader{digest};
  auto const high = in.get<std::uint64_t>();
  return {high, in.get<std::uint64_t>()};
}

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
  std::erase_if(offer.extras, std::mem_fn(&sold_extra::is_seat_fee));
  t.price = fare + offer.extras_price();
  offer.forfeit = std::min(offer.forfeit, t.price);
}

// The tickets as they would be on another departure: the same people, class and fare. Nothing when
// one of them finds no seat there, or no room or seat for an extra.
struct moved {
  std::vector<held_ticket> tickets;
  std::vector<event> openings;
};

std::optional<moved> move_to(
    book const& b, sale const& s, ticket_set const& party, departure_id other, instant now) {
  auto const view_of = [&](order_id id) {
    return b.view(b.slot_of(id), b.order(id).status, b.refunded(b.slot_of(id)));
  };
  auto const before = view_of(party.front().order);
  auto const& old = before.tickets;
  auto const first = static_cast<std::size_t>(std::countr_zero(party.front().tickets));
  auto const stations = stations_of(s.rules.schedule, before, first);
  auto const* const train = s.rules.schedule.find(other.service);
  auto const way = stations && train != nullptr ? stretch_between(*train, *stations) : std::nullopt;
  if (!way) {
    return std::nullopt;
  }
  auto const place = check_leg(b, operator_sale(s, now), other, *way, old[first].place_class, {});
  if (!place) {
    return std::nullopt;
  }
  if (!fits_between_legs(b, s, party, *place)) {
    return std::nullopt;
  }
  auto people = std::vector<held_ticket>{};
  for (auto const [id, index] : ticket_ids_in(party)) {
    auto const order = view_of(id);
    auto t = order.tickets[index];
    t.leg = old[first].leg;
    t.offer = sold_offer(b, {id, index});
    // Who changed seats on the way, or went another one, is not moved as a party.
    auto const own = stations_of(s.rules.schedule, order, index);
    auto const together = own && own->from == stations->from && own->to == stations->to &&
                          t.place_class == old[first].place_class;
    if (!together || travels_there(b, t.document, other)) {
      return std::nullopt;
    }
    people.push_back(std::move(t));
  }
  auto const seated = static_cast<std::size_t>(std::ranges::count_if(
      people, [](held_ticket const& t) { return t.place != ticket_place::lap; }));
  if (seated == 0 || seated > kPartyMax) {
    return std::nullopt;
  }
  auto const found = seats_after_move(s, *place, people, seated);
  if (!found) {
    return std::nullopt;
  }
  auto const& seats = found->front().seats;
  auto out = moved{};
  if (place->opened == nullptr) {
    out.openings.emplace_back(opening_of(s.rules, *place->train, place->id));
  }
  auto const& made_up = s.rules.schedule.formations[place->coaches];
  auto next = seats.begin();
  for (auto& t : people) {
    t.departure = other;
    if (!t.offer->product.code.empty()) {  // the operator owes the fare, whatever is left of it
      t.offer.edit().is_outside_contingent = true;
    }
    t.from = way->from;
    t.to = way->to;
    t.boards_after = static_cast<std::uint8_t>(
        s.rules.schedule.today(s.rules.schedule.departs_at(*place->train, other.day, way->from)) -
        other.day);
    if (t.place != ticket_place::lap) {
      auto const& seat = place->seats->seats[std::to_underlying(*next)];
      if (t.label != seat.label || t.coach != made_up.coaches[seat.coach].number) {
        drop_seat_fee(t);
      }
      t.place = ticket_place::seat;
      t.seat = *next++;
      t.coach = made_up.coaches[seat.coach].number;
      t.label = seat.label;
    }
  }
  if (!check_capacity(b, s.rules, people, party) || is_any_holder_away(*s.rules.products, people)) {
    return std::nullopt;
  }
  out.tickets = std::move(people);
  return out;
}

// The order for the moved tickets, in exchange for the old ones.
void add_move(book const& b,
              sale const& s,
              ticket_set const& party,
              moved&& to,
              instant now,
              std::vector<event>& events) {
  auto const& o = b.order(party.front().order);
  auto const mask = party.front().tickets;
  auto const others = ticket_set(party.begin() + 1, party.end());
  auto change = exchange{.order = o.id, .tickets = ticket_indices(mask), .others = others};
  auto const id = moved_id(o.id, mask, to.tickets.front().departure);
  auto granted = order_affected{.order = id,
                                .change = order_change::schedule_changed,
                                .tickets = std::vector<std::uint8_t>(to.tickets.size()),
                                .fee_free = {},
                                .notifies = false};
  std::iota(granted.tickets.begin(), granted.tickets.end(), std::uint8_t{0});
  granted.fee_free = granted.tickets;
  auto const seat_fees = b.worth(party) - total_price(to.tickets);
  auto promo = promo_use_of(to.tickets);
  std::ranges::move(to.openings, std::back_inserter(events));
  events.emplace_back(order_reserved{.order = id,
                                     .account = b.owner(o),
                                     .money = b.money(o),
                                     .expires_at = now + s.rules.limits.hold_time,
                                     .tickets = std::move(to.tickets),
                                     .replaces = std::move(change),
                                     .promo = std::move(promo)});
  events.emplace_back(tickets_changed{.order = id,
                                      .credit = b.worth(party),
                                      .returned = seat_fees,
                                      .cause = refund_cause::disruption,
                                      .old_order = o.id,
                                      .others = others});
  events.emplace_back(order_ticketed{id});
  events.emplace_back(std::move(granted));  // the passengers did not choose this train
}

void add_refund(book const& b, std::uint32_t slot, std::uint64_t mask, std::vector<event>& events) {
  auto const& o = b.order(slot);
  auto back = tickets_refunded{
      .order = o.id, .tickets = {}, .amount = {}, .fee = {}, .cause = refund_cause::disruption};
  for (auto left = mask; left != 0; left &= left - 1) {
    auto const index = static_cast<std::uint8_t>(std::countr_zero(left));
    back.tickets.push_back(index);
    back.amount += b.ticket(o, index).price();
  }
  events.emplace_back(std::move(back));
}

// Writes down what becomes of orders, one after the other.
class settlement {
 public:
  settlement(book const& b, sale const& s, instant now) : book_{b}, sale_{s}, now_{now} {}

  // False when the rest has to wait for the next record: where people can be moved rests on what
  // was decided here.
  bool add(std::uint32_t slot, departure_row const& row) {
    auto const mask = affected(book_, slot, row);
    auto const& replacements = book_.disrupted().replacements(row.id);
    if (book_.order(slot).status == order_status::reserved) {
      cancel(slot);
      return replacements.empty();
    }
    auto const own = order_tickets{book_.order(slot).id, mask};
    auto const party = replacements.empty() ? ticket_set{own} : affected_party(book_, own, row);
    for (auto const& [id, tickets] : party) {
      if (book_.changes().is_changing(id)) {  // nothing can be changed for them any more
        cancel(book_.changes().changing_to(id));
        if (!replacements.empty()) {
          return false;
        }
      }
    }
    for (auto const other : replacements) {
      if (auto to = move_to(book_, sale_, party, other, now_)) {
        if (!events_.empty()) {
          return false;
        }
        add_move(book_, sale_, party, *std::move(to), now_, events_);
        moved_ = true;
        return true;
      }
    }
    for (auto const& part : party) {
      add_refund(book_, book_.slot_of(part.order), part.tickets, events_);
    }
    auto prices = booking_prices{book_, sale_, slot, operator_sale(sale_, now_)};
    auto step = prices.step(party, party);
    step.is_excused = true;
    auto const settled = settle(step);
    std::get<tickets_refunded>(events_.back()).uncollected = settled.uncollected;
    std::ranges::move(prices.return_reclaimed(settled.restored, refund_cause::disruption),
                      std::back_inserter(events_));
    protect_rest(slot, party);
    // The booking's other orders are still in the caller's list.
    return party.size() == 1 && step.reclaimed + step.uncollected == minor_units{};
  }
  bool full(std::size_t orders) const { return moved_ || orders >= kRefundedPerRecordMax; }
  std::vector<event> take() { return std::move(events_); }

 private:
  void protect_rest(std::uint32_t slot, ticket_set const& refunded) {
    if (refunded.size() > 1 || may_have_connections(book_, slot)) {
      auto orders = booking_orders(book_, slot);
      for (auto& order : orders) {
        order.refunded |= mask_in(refunded, order.order);
      }
      std::ranges::move(protect_journeys(book_, sale_, orders, now_, next_trains::not_offered),
                        std::back_inserter(events_));
    }
  }

  void cancel(std::uint32_t slot) {
    if (std::ranges::find(cancelled_, slot) == cancelled_.end()) {
      cancelled_.push_back(slot);
      events_.emplace_back(order_cancelled{.order = book_.order(slot).id,
                                           .counted_on = {},
                                           .fifths = 0,
                                           .cause = refund_cause::disruption});
    }
  }

  book const& book_;
  sale const& sale_;
  instant now_;
  bool moved_ = false;
  std::vector<event> events_;
  std::vector<std::uint32_t> cancelled_;
};

}  // namespace

result<outcome> decide(book const& b, sale const& s, cancel_departure const& asked, instant now) {
  auto there = TRY(check_operation(b, s, asked.departure, asked.replacements, now));
  there.events.emplace_back(departure_cancelled{asked.departure, asked.replacements});
  std::ranges::move(cut_waitlist(b, asked.departure, {}, now), std::back_inserter(there.events));
  return outcome{.events = std::move(there.events), .answer = {}};
}

result<outcome> decide(book const& b, sale const& s, shorten_departure const& asked, instant now) {
  auto there = TRY(check_operation(b, s, asked.departure, asked.replacements, now));
  if (there.is_outdated) return refuse(refusal_code::not_on_sale, "departure_id");
  auto const part =
      asked.from < asked.to && there.runs_from <= asked.from && asked.to <= there.runs_to;
  auto const whole = asked.from == there.runs_from && asked.to == there.runs_to;
  if (!part || whole) return refuse(refusal_code::not_served, "from");
  there.events.emplace_back(
      departure_shortened{asked.departure, asked.from, asked.to, asked.replacements});
  std::ranges::move(cut_waitlist(b, asked.departure, {asked.from, asked.to}, now),
                    std::back_inserter(there.events));
  return outcome{.events = std::move(there.events), .answer = {}};
}

result<outcome> decide(book const& b, sale const& s, serve_disruptions const&, instant now) {
  auto const id = b.disrupted().to_serve();
  if (!id) {
    return outcome{};
  }
  auto done = settlement{b, s, now};
  auto orders = std::size_t{0};
  auto const* const row = b.find(*id);
  if (row != nullptr && row->stock) {
    for (auto const slot : affected_orders(b, *row)) {
      if (done.full(orders) || !done.add(slot, *row)) {
        break;
      }
      ++orders;
    }
  }
  auto events = done.take();
  if (events.empty()) {
    events.emplace_back(disruption_served{*id});
  }
  return outcome{.events = std::move(events), .answer = {}};
}

}  // namespace chepiao
