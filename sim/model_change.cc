#include <algorithm>
#include <set>
#include <tuple>

#include "catalog/fare/refusals.h"
#include "sim/after_sale.h"
#include "sim/demand.h"
#include "sim/model.h"

// What the model says of refunds and changes: who may, what it costs, what becomes of the tickets.

namespace chepiao::sim {

plain_ticket model::plain(held_ticket const& t, instant sold) const {
  return {.price = count(t.price),
          .sold = day_of(sold),
          .departs = railway_->departs(t.departure, std::to_underlying(t.from)),
          .from = railway::station(t.departure.service, std::to_underlying(t.from)),
          .to = railway::station(t.departure.service, std::to_underlying(t.to)),
          .marks = t.marks};
}

plain_ticket model::plain(order_view const& o, std::size_t ticket) const {
  auto const& t = o.tickets[ticket];
  auto out = plain(t, bought(o));
  if (closed_.contains(t.departure)) {
    return out;
  }
  auto const id = ticket_id{o.order, static_cast<std::uint8_t>(ticket)};
  if (t.place == ticket_place::none || !is_run(t.departure, t.from, t.to) || missed_.contains(id)) {
    out.free_until = instant::max();
  } else if (fee_free_.contains(id)) {
    out.free_until = out.departs;
  }
  return out;
}

// A free change to the same journey costs no more than the old ticket.
minor_units model::price_instead(changed_journey const& old,
                                 held_ticket const& fresh,
                                 instant now) const {
  auto const leg = leg_request{.departure = fresh.departure,
                               .from = fresh.from,
                               .to = fresh.to,
                               .place_class = fresh.place_class,
                               .seats = {}};
  auto const fare = old.who.on_lap ? minor_units{} : price(old.who.type, leg);
  auto const is = plain(fresh, now);
  auto const is_same =
      is.from == old.trip.from && is.to == old.trip.to && !old.leaves_lap &&
      (fresh.place_class == old.place_class || grid_.seats(fresh.departure, old.place_class) == 0);
  return now < old.trip.free_until && is_same ? std::min(fare, old.price) : fare;
}

// The order that is about to take the place of this one.
order_view const* model::change_of(order_id old) const {
  for (auto const& [id, o] : orders_) {
    if (o.status == order_status::reserved && o.replaces && o.replaces->order == old) {
      return &o;
    }
  }
  return nullptr;
}

std::optional<refusal_id> model::wanted(order_view const& o,
                                        std::vector<std::uint8_t> const& asked,
                                        std::set<std::size_t>& out) const {
  for (auto const i : asked) {
    if (i >= o.tickets.size()) {
      return refusal_code::unknown_ticket;
    }
    if (!out.insert(i).second) {
      return refusal_code::invalid_field;
    }
  }
  for (auto i = std::size_t{0}; asked.empty() && i < o.tickets.size(); ++i) {
    if (!is_in(o.refunded, i)) {
      out.insert(i);
    }
  }
  if (std::ranges::any_of(out, [&](auto i) { return is_in(o.refunded, i); })) {
    return refusal_code::already_refunded;
  }
  for (auto const i : std::set{out}) {  // the parts of one journey go together
    for (auto j = std::size_t{0}; j < o.tickets.size(); ++j) {
      if (o.tickets[j].leg == o.tickets[i].leg && o.tickets[j].document == o.tickets[i].document) {
        out.insert(j);
      }
    }
  }
  auto const* const next = change_of(o.order);
  if (next != nullptr &&
      std::ranges::any_of(out, [&](auto i) { return is_in(next->replaces->tickets, i); })) {
    return refusal_code::change_pending;
  }
  return {};
}

std::optional<refusal_id> model::refusal_of(refund_tickets const& asked, instant now) const {
  auto const any = orders_.find(asked.order);
  auto const* const o = !asked.waived          ? own(asked.order, asked.account)
                        : any != orders_.end() ? &any->second
                                               : nullptr;
  // Staff refund a booking that is over from the read model's copy.
  if (o == nullptr || (asked.waived && may_leave(*o))) {
    return refusal_code::unknown_order;
  }
  if (o->status == order_status::refunded || o->status == order_status::changed) {
    return refusal_code::already_refunded;
  }
  if (o->status != order_status::ticketed) {
    return refusal_code::not_refundable;
  }
  auto these = std::set<std::size_t>{};
  if (auto const refused = wanted(*o, asked.tickets, these)) {
    return refused;
  }
  if (!asked.waived &&
      std::ranges::any_of(these, [&](auto i) { return is_in(o->checked_in, i); })) {
    return refusal_code::already_checked_in;
  }
  auto taken = order_tickets{o->order};
  for (auto const i : these) {
    taken.tickets |= ticket_bit(i);
  }
  for (auto const i : these) {
    if (!asked.waived && !refund_fee(taken, i, now)) {
      return refusal_code::not_refundable;
    }
  }
  return asked.waived ? std::nullopt : children_refusal(*o, these, {});
}

std::optional<refusal_id> model::refusal_of(change_tickets const& asked, instant now) const {
  auto const* const o = own(asked.order, asked.account);
  if (o == nullptr) {
    return refusal_code::unknown_order;
  }
  if (o->status == order_status::refunded || o->status == order_status::changed) {
    return refusal_code::already_refunded;
  }
  if (o->status != order_status::ticketed) {
    return refusal_code::not_changeable;
  }
  auto these = std::set<std::size_t>{};
  if (auto const refused = wanted(*o, asked.tickets, these)) {
    return refused;
  }
  if (change_of(o->order) != nullptr) {
    return refusal_code::change_pending;
  }
  if (std::ranges::any_of(these, [&](auto i) { return is_in(o->checked_in, i); })) {
    return refusal_code::already_checked_in;
  }
  for (auto const i : these) {
    if (o->tickets[i].leg != o->tickets[*these.begin()].leg) {
      return refusal_code::invalid_field;
    }
  }
  if (std::ranges::any_of(
          these, [&](auto i) { return has_unpaid_change(o->booking(), o->tickets[i].document); })) {
    return refusal_code::change_pending;
  }
  if (std::ranges::any_of(these,
                          [&](auto i) { return closed_.contains(o->tickets[i].departure); })) {
    return refusal_code::change_too_late;
  }
  if (auto const refused = refusal_of(asked.leg, now)) {
    return refused;
  }
  auto mask = ticket_mask{};
  for (auto const i : these) {
    mask |= ticket_bit(i);
  }
  auto const old = journeys_of(*o, mask, now);
  auto fresh = held_ticket{};
  fresh.departure = asked.leg.departure;
  fresh.from = asked.leg.from;
  fresh.to = asked.leg.to;
  fresh.place_class = asked.leg.place_class;
  auto instead = std::vector<held_ticket>{};
  auto due = std::int64_t{0};
  auto party = std::vector<passenger_ref>{};
  auto people = std::size_t{0};
  auto const keeps_tickets = is_seat_change(*o, mask, asked.leg, now);
  for (auto const& one : old) {
    fresh.price = keeps_tickets ? one.price : price_instead(one, fresh, now);
    auto const cost =
        keeps_tickets ? plain_change{} : change_cost_of(one.trip, plain(fresh, now), now);
    if (cost.refused) {
      return cost.refused;
    }
    due += count(fresh.price) + cost.fee + cost.difference_fee - count(one.price);
    party.push_back(one.who);
    fresh.type = one.who.type;
    fresh.place = one.who.on_lap ? ticket_place::lap : ticket_place::seat;
    instead.push_back(fresh);
    people += one.who.on_lap ? 0U : 1U;
  }
  if (orders_.contains(asked.new_order)) {
    return refusal_code::invalid_field;
  }
  if (auto const refused = people_refusal(asked, party, mask); refused && !keeps_tickets) {
    return refused;
  }
  if (auto const refused = route_refusal({o->order, mask}, asked.leg, false);
      refused && !keeps_tickets) {
    return refused;
  }
  auto leg = asked.leg;
  leg.relay_parts_max = 1;
  if (auto const refused = places_refusal(leg, people, {asked.channel, now})) {
    return refused;
  }
  if (auto const refused = children_refusal(*o, these, instead)) {
    return refused;
  }
  auto const unpaid = std::ranges::count_if(orders_, [&](auto const& one) {
    return one.second.account == asked.account &&
           (one.second.status == order_status::reserved || one.second.status == order_status::init);
  });
  if (due > 0 && asked.channel == sales_channel::web &&
      std::cmp_greater_equal(unpaid, limits_.unpaid_orders_per_account_max)) {
    return refusal_code::unpaid_order_exists;
  }
  return {};
}

// In the order of their first tickets. Who sat on the lap of somebody who stays gets a place.
std::vector<model::changed_journey> model::journeys_of(order_view const& o,
                                                       ticket_mask tickets,
                                                       instant now) const {
  auto out = std::vector<changed_journey>{};
  auto adults = std::size_t{0};
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    auto const& t = o.tickets[i];
    if (!is_in(tickets, i)) {
      continue;
    }
    auto const trip = plain(o, i);
    auto const known = std::ranges::find(
        out, t.document, [](changed_journey const& one) { return one.who.document; });
    if (known == out.end()) {
      adults += t.type != passenger_type::child ? 1U : 0U;
      out.push_back({.who = {.passenger = t.passenger,
                             .document = t.document,
                             .type = t.type,
                             .on_lap = t.place == ticket_place::lap},
                     .tickets = ticket_bit(i),
                     .trip = trip,
                     .price = t.price,
                     .place_class = t.place_class});
      continue;
    }
    known->tickets |= ticket_bit(i);
    known->price += t.price;
    known->trip.price += trip.price;
    known->trip.marks |= trip.marks;
    known->trip.to = trip.to;  // parts are in order of travel
  }
  auto const trips = trips_of(o);
  for (auto& one : out) {
    auto const own = std::ranges::find(trips, one.who.document, &passenger_trip::passenger);
    one.trip.free_until = own->free_change_until({{o.order, tickets}}, now);
    if (one.who.on_lap && adults-- == 0) {
      one.who.on_lap = false;
      one.leaves_lap = true;
      adults = 0;
    }
  }
  return out;
}

std::optional<refusal_id> model::people_refusal(change_tickets const& asked,
                                                std::vector<passenger_ref> const& party,
                                                ticket_mask tickets) const {
  auto const together = hold_seats{.order = asked.new_order,
                                   .account = asked.account,
                                   .legs = {asked.leg},
                                   .passengers = party,
                                   .accompanies = asked.order};
  if (auto const refused = company_refusal(together)) {
    return refused;
  }
  for (auto const& one : party) {
    auto const replaced = overlooked{.order = asked.order, .tickets = tickets};
    if (auto const refused = journeys_refusal(one, {asked.leg}, replaced)) {
      return refused;
    }
    if (one.type == passenger_type::student && trips_used_up(one.document, {asked.leg}, replaced)) {
      return refusal_code::student_trips_used_up;
    }
  }
  return {};
}

// Everybody has one ticket for this very ride, and names another seat.
bool model::is_seat_change(order_view const& o,
                           ticket_mask tickets,
                           leg_request const& leg,
                           instant now) const {
  return !leg.seats.empty() &&
         std::ranges::all_of(journeys_of(o, tickets, now), [&](changed_journey const& one) {
           auto const& t = o.tickets[one.tickets.front()];
           return one.tickets.count() == 1 && !one.leaves_lap &&
                  t.place != ticket_place::none && t.departure == leg.departure &&
                  t.from == leg.from && t.to == leg.to && t.place_class == leg.place_class;
         });
}

// Without its command, a change of seats shows in that the tickets keep all else.
bool model::changes_only_seats(record const& r, change_tickets const* asked) const {
  auto const made = std::ranges::find_if(
      r.events, [](event const& one) { return std::holds_alternative<order_reserved>(one); });
  auto const* const e = made == r.events.end() ? nullptr : &std::get<order_reserved>(*made);
  auto const* const old =
      e != nullptr && e->replaces ? own(e->replaces->order, e->account) : nullptr;
  if (old == nullptr) {
    return false;
  }
  if (asked != nullptr) {
    return is_seat_change(*old, ticket_mask(e->replaces->tickets), asked->leg, r.at);
  }
  auto const terms = [](held_ticket const& t) {
    return std::tuple{t.departure, t.from,  t.to,    t.place_class,
                      t.price,     t.rules, t.marks, t.place == ticket_place::lap};
  };
  auto const frees = std::holds_alternative<order_affected>(r.events.back());
  auto const keeps_all = [&](std::uint8_t index, held_ticket const& fresh) {
    auto const& t = old->tickets.at(index);
    return terms(t) == terms(fresh) && t.place != ticket_place::none &&
           (frees || !fee_free_.contains({old->order, index}));
  };
  return e->replaces->fee == minor_units{} &&
         std::ranges::equal(e->replaces->tickets, e->tickets, keeps_all);
}

// The new order of a change: the same people, at the cost of this moment.
void model::begin_change(order_view& fresh, exchange const& e, instant at) {
  auto const* const old = own(e.order, fresh.account);
  demand(old != nullptr && old->status == order_status::ticketed, "changed, though no ticket");
  demand(change_of(e.order) == nullptr, "order {} is changed twice at once", e.order);
  auto row = exchange_view{.order = e.order, .booking = old->booking()};
  for (auto const n : e.tickets) {
    demand(n < old->tickets.size() && !is_in(old->refunded | row.tickets, n),
           "a ticket changed twice");
    demand(!is_in(old->checked_in, n), "a ticket changed that somebody boarded with");
    row.tickets |= ticket_bit(n);
    row.credit += old->tickets[n].price;
  }
  demand_parts_go_together(*old, e.tickets);
  auto const journeys = journeys_of(*old, row.tickets, at);
  demand(journeys.size() == fresh.tickets.size(), "not a journey for a journey");
  auto fee = std::int64_t{0};
  auto difference_fee = std::int64_t{0};
  auto deadline = at + limits_.hold_time;
  for (auto i = std::size_t{0}; i < journeys.size(); ++i) {
    auto const& [who, tickets, was, price, place_class, leaves_lap] = journeys[i];
    auto const& after = fresh.tickets[i];
    demand(who.passenger == after.passenger && who.document == after.document &&
               who.type == after.type && who.on_lap == (after.place == ticket_place::lap),
           "a changed ticket is somebody else's");
    demand(after.price == (changing_seats_ ? price : price_instead(journeys[i], after, at)),
           "a changed ticket at another price");
    auto const is = plain(after, at);
    auto const cost = changing_seats_ ? plain_change{.refused = {}, .marks = was.marks}
                                      : change_cost_of(was, is, at);
    if (changing_seats_ && fee_free_.contains({e.order, e.tickets[i]})) {
      owed_free_ = owed_free_.value_or(order_tickets{fresh.order});
      owed_free_->tickets |= ticket_bit(i);
    }
    demand(!cost.refused && after.marks == cost.marks, "changed against the rules");
    auto const day_ends = day_starts(day_of(was.departs) + 1);
    auto const by_rules = at < was.departs ? was.departs : day_ends;
    deadline = std::min({deadline, is.departs, at < was.free_until ? was.free_until : by_rules});
    fee += cost.fee;
    difference_fee += cost.difference_fee;
  }
  demand(count(e.fee) == fee && count(e.difference_fee) == difference_fee,
         "a change at another cost");
  demand(fresh.expires_at == deadline, "a change with another deadline");
  row.fee = minor_units{fee + difference_fee};
  auto const net = count(fresh.total) + count(row.fee) - count(row.credit);
  fresh.due = minor_units{std::max<std::int64_t>(net, 0)};
  fresh.replaces = row;
  if (changing_seats_) {
    bought_[fresh.order] = bought(*old);
  }
}

// Never without a seat, never with two: the old tickets go in the record that makes the new ones
// good.
void model::happen(tickets_changed const& e, instant) {
  auto& fresh = order(e.order);
  demand(fresh.replaces.has_value(), "a change of nothing");
  demand_cause(e.cause);
  auto const paid = fresh.status == order_status::paid ||
                    (fresh.status == order_status::reserved && fresh.due == minor_units{});
  demand(paid, "changed, though not paid for");
  fresh.status = order_status::paid;
  auto const& row = *fresh.replaces;
  auto const left_over = count(row.credit) - count(row.fee) - count(fresh.total) + count(fresh.due);
  demand(e.old_order == row.order, "another order's tickets were changed");
  demand(e.credit == row.credit && count(e.returned) == left_over, "another amount came back");
  fresh.returned = e.returned;
  trips_.change(row.booking, row.parts(), e.order, fresh.tickets);
  for (auto const& part : row.parts()) {
    lose(order(part.order), {.tickets = part.tickets, .amount = 0, .changed = true});
  }
  cash_.fees += count(row.fee);
  cash_.returned += left_over;
  demand(changed_.insert(e.order).second, "order {} changed tickets twice", e.order);
}

void model::lose(order_view& o, gone_tickets const& gone) {
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    if (is_in(gone.tickets, i)) {
      demand(!is_in(o.refunded, i), "a ticket went twice");
      give(o.tickets[i]);
      count_students(o.tickets[i], -1);
    }
  }
  o.refunded |= gone.tickets;
  o.changed |= gone.changed ? gone.tickets : ticket_mask{};
  o.returned += minor_units{gone.amount};
  gone_[o.order].push_back(gone);
  if (o.refunded.count() == o.tickets.size()) {
    o.status = o.changed.any() ? order_status::changed : order_status::refunded;
  }
}

void model::happen(tickets_refunded const& e, instant at) {
  auto& o = order(e.order);
  demand(o.status == order_status::ticketed && !e.tickets.empty(), "refunded, though no ticket");
  auto const waived = e.cause == refund_cause::waived;
  demand(waived == (e.staff != account_id{}) && waived == (e.reason != waiver_reason::none),
         "a fee was waived, and nobody says why");
  if (serving_) {
    demand_given_back(e, at);
  }
  if (!waived) {
    demand_cause(e.cause);
  }
  demand_parts_go_together(o, e.tickets);
  auto gone = gone_tickets{};
  auto fees = std::int64_t{0};
  for (auto const i : e.tickets) {
    demand(i < o.tickets.size() && !is_in(o.refunded | gone.tickets, i), "a ticket refunded twice");
    demand(serving_ || waived || !is_in(o.checked_in, i),
           "refunded after somebody boarded with it");
    auto const fee = serving_ || waived ? std::optional{std::int64_t{0}}
                                        : refund_fee({e.order, ticket_mask(e.tickets)}, i, at);
    demand(fee.has_value(), "refunded against the rules");
    fees += *fee;
    gone.amount += count(o.tickets[i].price) - *fee;
    gone.tickets |= ticket_bit(i);
    if (rides()({e.order, i}).awaits_move) {
      lost_.emplace(e.order, o.tickets[i].departure);
    }
  }
  demand(count(e.fee) == fees && count(e.amount) == gone.amount,
         "refunded another amount than the rules say");
  cash_.returned += gone.amount;
  cash_.fees += fees;
  trips_.refund(o.booking(), e, rides());
  if (serving_) {
    owed_protection_.insert(e.order);
  }
  lose(o, gone);
}

order_view model::view(recorded_result const& told) const {
  auto const found = orders_.find(told.order);
  demand(found != orders_.end(), "order {} does not exist", told.order);
  auto out = found->second;
  auto const stands = told.status != order_status::reserved &&
                      told.status != order_status::cancelled &&
                      told.status != order_status::expired;
  auto returned = std::int64_t{0};
  if (out.replaces && stands) {
    returned =
        count(out.replaces->credit) - count(out.replaces->fee) - count(out.total) + count(out.due);
  }
  out.status = told.status;
  out.refunded = told.refunded;
  out.checked_in = {};  // only who reads the order is told
  out.changed = {};
  if (auto const all = gone_.find(told.order); all != gone_.end()) {
    for (auto const& one : all->second) {
      if ((one.tickets & ~told.refunded).empty()) {
        returned += one.amount;
        out.changed |= one.changed ? one.tickets : ticket_mask{};
      }
    }
  }
  out.returned = minor_units{returned};
  if (out.waits_for) {
    show_waiting(out);
  }
  return out;
}

// While it waits there are no tickets, and afterwards what was left of the deposit came back.
void model::show_waiting(order_view& o) const {
  auto const ended = o.status == order_status::cancelled || o.status == order_status::expired;
  auto price = minor_units{};
  for (auto const& t : o.tickets) {
    price += t.price;
  }
  if (ended || o.status == order_status::init || o.status == order_status::paid) {
    o.tickets.clear();
    o.total = o.waits_for->deposit;
    o.returned = ended && deposits_paid_.contains(o.order) ? o.total : minor_units{};
  } else {
    o.total = price;
    o.returned += o.waits_for->deposit - price;
  }
}

}  // namespace chepiao::sim
