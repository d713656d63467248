#include "sim/catalog/model.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "sim/catalog/activation_check.h"
#include "sim/catalog/price_check.h"
#include "sim/demand.h"
#include "sim/railway.h"

namespace chepiao::sim::catalog {
namespace {

bool has_route_of(service_plan const& train, service_day day, dated_itinerary const& route) {
  auto const& stops = route.run.stops;
  auto is_same =
      route.run.numbers == std::vector{train.number} && stops.size() == train.stops.size();
  for (auto i = std::size_t{0}; is_same && i < stops.size(); ++i) {
    auto const& planned = train.stops[i];
    auto const is_at = [&](std::int32_t recorded_s, std::int32_t planned_s) {
      return route.day_start + seconds{recorded_s} == time_on(day, planned_s);
    };
    is_same = stops[i].station.id == planned.station && stops[i].boards == train.boards(i) &&
              stops[i].alights == train.alights(i) &&
              (i == 0 || is_at(stops[i].arrives_s, planned.arrives_s)) &&
              (i + 1 == stops.size() || is_at(stops[i].departs_s, planned.departs_s));
  }
  return is_same;
}

std::uint32_t segment_bits(stop_index from, stop_index to) {
  return (1U << std::to_underlying(to)) - (1U << std::to_underlying(from));
}

// `Place` is a ticket or a block.
template <typename Place>
void demand_printed_seat(modelled_run const& run, Place const& place) {
  auto const& coach = run.coaches.coaches.at(std::to_underlying(place.place_class));
  auto const seat = std::to_underlying(place.seat);
  demand(seat < coach.seats && coach.number == place.coach && coach.label(seat) == place.label,
         "{} has no seat {} {} with index {}", run.id, place.coach, place.label, seat);
}

void move_to_place(modelled_ticket& ticket, modelled_run const& run, auto const& to) {
  ticket.held.place = to.place;
  ticket.held.seat = to.seat;
  ticket.held.coach = to.coach;
  ticket.held.label = to.label;
  if (to.place == ticket_place::seat) {
    demand_printed_seat(run, ticket.held);
  }
}

}  // namespace

bool modelled_run::has_older_coaches(plan const& p) const {
  auto const* const named =
      is_restocked ? p.formation_called(coaches.name) : &p.formations[p.running(id)->formation];
  return named == nullptr || named->coaches != coaches.coaches;
}

modelled_run const* sales_state::find_open(departure_id id) const {
  auto const found = std::ranges::find_if(
      runs, [&](modelled_run const& run) { return run.id == id && !run.is_closed; });
  return found == runs.end() ? nullptr : &*found;
}

modelled_run const* sales_state::find(departure_id id) const {
  if (auto const* const open = find_open(id)) {
    return open;
  }
  auto const found = std::ranges::find(runs, id, &modelled_run::id);
  return found == runs.end() ? nullptr : &*found;
}

bool sales_state::has_place(modelled_ticket const& t) const {
  return t.is_live && t.held.place != ticket_place::none &&
         runs[t.run].carries(t.held.from, t.held.to);
}

std::vector<std::uint32_t> sales_state::taken_segments(modelled_run const& run,
                                                       place_class_id wanted) const {
  auto taken = std::vector<std::uint32_t>(run.coaches.coaches.at(std::to_underlying(wanted)).seats,
                                          ~segment_bits(run.runs_from, run.runs_to));
  auto const take = [&](auto const& place) {
    if (place.place_class == wanted) {
      taken.at(std::to_underlying(place.seat)) |= segment_bits(place.from, place.to);
    }
  };
  std::ranges::for_each(run.blocks, take);
  for (auto const& [id, order] : orders) {
    for (auto const& t : order.tickets) {
      if (t.is_live && &runs[t.run] == &run && t.held.place == ticket_place::seat) {
        take(t.held);
      }
    }
  }
  return taken;
}

std::size_t count_free(std::vector<std::uint32_t> const& taken_segments,
                       stop_index from,
                       stop_index to) {
  return static_cast<std::size_t>(std::ranges::count_if(
      taken_segments, [&](std::uint32_t taken) { return (taken & segment_bits(from, to)) == 0; }));
}

void model::fold(record const& r) {
  is_move_ = std::ranges::any_of(r.events, [](event const& e) {
    auto const* const change = std::get_if<tickets_changed>(&e);
    return change != nullptr && change->cause == refund_cause::disruption;
  });
  demand_refund_fees(r);
  for (auto const& one : r.events) {
    std::visit([&](auto const& e) { on(e, r.at); }, one);
  }
  demand_protection(r, delayed_);
  if (auto const id = std::exchange(delayed_, std::nullopt)) {
    demand_free_after_delay(run_of(*id), r.at);
  }
  auto notified = std::vector<order_id>{};
  for (auto const& one : r.events) {
    if (auto const* const e = std::get_if<order_affected>(&one); e != nullptr && e->notifies) {
      demand(std::ranges::find(notified, e->order) == notified.end(),
             "{} gets two notices of one change", e->order);
      notified.push_back(e->order);
    }
  }
  for (auto const id : std::exchange(newly_missed_, {})) {
    demand(is_following() || std::ranges::count(notified, id) > 0,
           "{} misses a train and is not notified", id);
  }
}

std::int64_t model::money_kept() const {
  auto sum = std::int64_t{0};
  for (auto const& [id, members] : now_.bookings) {
    sum += now_.totals_of(id).kept;
  }
  return sum;
}

modelled_run& model::run_of(departure_id id) {
  auto const* const found = now_.find_open(id);
  demand(found != nullptr, "{} is not open", id);
  return now_.runs[static_cast<std::size_t>(found - now_.runs.data())];
}

leg_facts model::leg_on(modelled_run const& run, stop_index from, stop_index to) const {
  return plans_->at(run.named_by).leg(run.id, run.train, from, to);
}

void model::on(departure_opened const& e, instant at) {
  auto const* const train = in_force().running(e.departure);
  demand(train != nullptr, "{} is opened, but does not run", e.departure);

  demand(!e.route || has_route_of(*train, e.departure.day, *e.route),
         "{} is opened with another route", e.departure);
  auto fresh = modelled_run{.id = e.departure,
                            .train = *train,
                            .named_by = now_.serial,
                            .coaches = in_force().formations[train->formation],
                            .runs_to = static_cast<stop_index>(train->stops.size() - 1),
                            .closes_at = e.closes_at};
  if (now_.find_open(e.departure) == nullptr) {
    now_.runs.push_back(std::move(fresh));
    return;
  }
  // A train that did not follow a version because it had set out opens afresh once it is empty.
  auto& run = run_of(e.departure);
  demand(std::min(run.starts(), fresh.starts()) <= at && !run.is_cancelled(), "{} is opened twice",
         run.id);
  if (run.train.stops.size() == train->stops.size()) {
    fresh.runs_from = run.runs_from;
    fresh.runs_to = run.runs_to;
    fresh.was_shortened = run.was_shortened;
    fresh.status = run.status;
  }
  run = std::move(fresh);
}

void model::on(departure_closed const& e, instant at) {
  auto& run = run_of(e.departure);
  demand(at >= time_on(run.id.day, run.train.stops.back().arrives_s), "{} closes before it arrives",
         run.id);
  run.is_closed = true;
}

void model::on(departure_cancelled const& e, instant) {
  auto& run = run_of(e.departure);
  run.runs_to = run.runs_from;
  run.is_withdrawn = e.withdrawn;
  run.versions_followed += e.withdrawn ? 1 : 0;
  run.replacements = e.replacements;
}

void model::on(departure_shortened const& e, instant) {
  auto& run = run_of(e.departure);
  run.was_shortened = true;
  run.runs_from = e.from;
  run.runs_to = e.to;
}

void model::on(departure_restocked const& e, instant) {
  auto& run = run_of(e.departure);
  auto const* const coaches = in_force().formation_called(e.formation);
  demand(coaches != nullptr, "there is no formation {}", e.formation);
  run.coaches = *coaches;
  run.is_restocked = true;
  for (auto const& to : e.places) {
    move_to_place(now_.orders.at(to.order).tickets.at(to.ticket), run, to);
  }
  on(seats_blocked{.departure = e.departure, .blocks = e.blocks}, {});
}

void model::on(departure_revised const& e, instant at) {
  auto& run = run_of(e.departure);
  demand(e.successor == e.departure || now_.find_open(e.successor) == nullptr,
         "{} takes the id of {}", e.departure, e.successor);
  auto const* const train = in_force().running(e.successor);
  demand(train != nullptr, "{} becomes {}, which does not run", e.departure, e.successor);
  run.id = e.successor;
  auto const* const named = in_force().formation_called(e.formation);
  auto const set_out = std::min(run.starts(), time_on(run.id.day, train->stops.front().departs_s));
  if (set_out > at || e.tickets.empty() || run.is_cancelled()) {
    run.coaches = named != nullptr ? *named : in_force().formations[train->formation];
  }
  run.is_restocked = !e.formation.empty();
  if (has_route_of(*train, run.id.day, e.route)) {
    run.train = *train;
  } else {  // under way; check_activation sees whether that is so
    demand(has_route_of(run.train, run.id.day, e.route), "{} has a route of no version", run.id);
  }
  if (std::ranges::all_of(e.route.run.stops, [&](itinerary_stop const& stop) {
        return stop.station.name ==
               in_force().station_names.at(std::to_underlying(stop.station.id));
      })) {
    run.named_by = now_.serial;
  }
  run.runs_from = e.runs_from;
  run.runs_to = e.runs_to;
  run.closes_at = e.closes_at;
  run.is_withdrawn = run.is_withdrawn && run.is_cancelled();
  run.status = e.status;
  ++run.versions_followed;
  run.replacements = e.replacements;
  on(seats_blocked{.departure = run.id, .blocks = e.blocks}, {});
  for (auto const& to : e.tickets) {
    auto& ticket = now_.orders.at(to.order).tickets.at(to.ticket);
    move_to_place(ticket, run, to);
    if (to.place != ticket_place::none) {
      ticket.held.from = to.from;
      ticket.held.to = to.to;
      ticket.latest = leg_on(run, to.from, to.to);
      demand(day_of(ticket.latest.from.at) == run.id.day + to.boards_after,
             "{} boards on another day", to.order);
    }
  }
  for (auto const& to : e.wishes) {
    now_.orders.at(to.order).wishes.at(to.wish) = to.becomes;
  }
}

void model::on(departure_status_set const& e, instant) {
  auto const was = std::exchange(run_of(e.departure).status, e.status);
  if (was.delays_s != e.status.delays_s || was.arrival_delays_s != e.status.arrival_delays_s ||
      was.skipped != e.status.skipped) {
    delayed_ = e.departure;
  }
}

void model::demand_free_after_delay(modelled_run const& run, instant at) const {
  for (auto const& [id, order] : now_.orders) {
    for (auto const& t : order.tickets) {
      if (&now_.runs[t.run] != &run || !now_.has_place(t) || t.latest.to.at <= at) {
        continue;
      }
      // Where passengers change seats, only the ends of their whole journey count.
      auto const parts = std::ranges::count_if(order.tickets, [&](modelled_ticket const& other) {
        return other.run == t.run && other.held.document == t.held.document;
      });
      auto const late =
          std::max(run.status.delay_at(t.held.from), run.status.arrival_delay_at(t.held.to));
      demand(t.is_fee_free || parts > 1 || late < sale_limits{}.fee_free_delay,
             "{} is {} s late and not fee-free", id, late.count());
    }
  }
}

void model::demand_nobody_waits_in_vain(instant now) const {
  for (auto const& [id, order] : now_.orders) {
    for (auto const& wish : order.wishes) {
      auto const* const run = now_.find_open(wish.departure);
      auto const* const train = in_force().running(wish.departure);
      if (order.is_paid && wish.closes_at > now && run != nullptr && train != nullptr &&
          !run->status.sales_closed && !run->status.skips_either(wish.from, wish.to) &&
          std::min(run->starts(), time_on(run->id.day, train->stops.front().departs_s)) > now) {
        demand(count_free(now_.taken_segments(*run, wish.place_class), wish.from, wish.to) <
                   wish.prices.size(),
               "{} waits for seats of {} that are free", id, run->id);
      }
    }
  }
}

void model::on(payment_received const& e, instant) {
  auto const id = order_id{e.payment.high, e.payment.low};
  now_.orders.at(id).open_payment.reset();
  if (e.pays_for && e.pays_for != id) {
    paid_late_ = id;
  }
}

void model::on(seats_blocked const& e, instant) {
  auto& run = run_of(e.departure);
  run.blocks = e.blocks;
  for (auto const& block : e.blocks) {
    demand_printed_seat(run, block);
  }
}

void model::add_tickets(order_id id, std::vector<held_ticket> const& tickets) {
  for (auto const& t : tickets) {
    auto const& run = run_of(t.departure);
    demand(in_force().running(run.id) != nullptr, "{} is sold, but does not run", run.id);
    if (t.place == ticket_place::seat) {
      demand_printed_seat(run, t);
    }
    auto const leg = leg_on(run, t.from, t.to);
    now_.orders.at(id).tickets.push_back({.run = static_cast<std::size_t>(&run - now_.runs.data()),
                                          .held = t,
                                          .sold = leg,
                                          .latest = leg});
  }
}

void model::on(order_reserved const& e, instant at) {
  auto const booking = e.replaces ? now_.orders.at(e.replaces->order).booking : e.order;
  now_.orders[e.order] = {.account = e.account,
                          .booking = booking,
                          .replaces = e.replaces,
                          .promo = e.promo,
                          .is_notified = is_move_};
  now_.bookings[booking].push_back(e.order);
  add_tickets(e.order, e.tickets);
  if (!e.replaces) {
    now_.trips.buy(e.order, e.tickets, now_.rides());
  }
  demand_possible(e);
  if (is_move_ && e.replaces) {
    demand(
        count(e.promo.value_or(promo_use{}).discount) == discount_share(now_, e.replaces->parts()),
        "{} is moved without its discount", e.replaces->order);
  } else {
    check_prices(*this, e, at);
  }
  for (auto const& t : now_.orders.at(e.order).tickets) {
    auto const offered = in_force().leg(t.held.departure, *in_force().running(t.held.departure),
                                        t.held.from, t.held.to);
    demand(is_same_journey(t.sold, offered), "{} is sold with other times than the timetable's",
           e.order);
    demand(t.sold.from.at + now_.runs[t.run].status.delay_at(t.held.from) > at,
           "{} is sold after its departure", e.order);
  }
  if (auto const expired = std::exchange(paid_late_, std::nullopt)) {
    demand(std::ranges::equal(now_.orders.at(*expired).tickets, now_.orders.at(e.order).tickets,
                              is_same_journey, &modelled_ticket::latest, &modelled_ticket::sold),
           "a late payment for {} buys another journey", *expired);
  }
}

void model::end_order(order_id id) {
  auto& order = now_.orders.at(id);
  for (auto& t : order.tickets) {
    t.is_live = false;
  }
  now_.trips.forget(id);
  order.replaces.reset();
  order.wishes.clear();
  order.deposit = 0;
}

void model::on(tickets_refunded const& e, instant) {
  auto& order = now_.orders.at(e.order);
  auto& tickets = order.tickets;
  auto const is_stranded =
      std::ranges::any_of(e.tickets, [&](auto i) { return !now_.has_place(tickets.at(i)); });
  demand(e.cause != refund_cause::disruption || is_stranded, "{} is refunded, but could travel",
         e.order);
  now_.trips.refund(order.booking, e, now_.rides());
  for (auto const i : e.tickets) {
    tickets.at(i).is_live = false;
  }
  order.fees += count(e.fee);
  order.is_notified = order.is_notified || is_stranded;
}

void model::on(tickets_changed const& e, instant) {
  auto& order = now_.orders.at(e.order);
  auto const change = std::exchange(order.replaces, std::nullopt).value();
  order.is_paid = true;
  order.fees += count(change.fee);
  auto fresh = std::vector<held_ticket>(order.tickets.size());
  std::ranges::transform(order.tickets, fresh.begin(), &modelled_ticket::held);
  now_.trips.change(order.booking, replaced_by(change), e.order, fresh);
  auto const given_back = ticket_ids_in(change.parts());
  for (auto n = std::size_t{0}; n < given_back.size(); ++n) {
    auto& old = now_.orders.at(given_back[n].order).tickets.at(given_back[n].index);
    demand(std::exchange(old.is_live, false), "{} is paid with a ticket that is gone", e.order);
    if (e.cause == refund_cause::disruption) {
      auto const& moved = order.tickets.at(n);
      demand(moved.sold.from.station.id == old.sold.from.station.id &&
                 moved.sold.to.station.id == old.sold.to.station.id &&
                 moved.held.place_class == old.held.place_class &&
                 moved.held.price == old.held.price,
             "{} is moved to another journey", change.order);
    }
  }
}

void model::on(order_waitlisted const& e, instant) {
  now_.orders[e.order] = {.account = e.account, .booking = e.order, .deposit = count(e.deposit)};
  now_.bookings[e.order] = {e.order};
  on(order_widened{.order = e.order, .wishes = e.wishes}, {});
}

// Release 0.1.0 recorded no legs, so they are taken from the plan.
void model::on(order_widened const& e, instant) {
  auto& wishes = now_.orders.at(e.order).wishes;
  for (auto wish : e.wishes) {
    auto const* const train = in_force().running(wish.departure);
    demand(train != nullptr, "{} waits for {}, which does not run", e.order, wish.departure);
    auto const leg = in_force().leg(wish.departure, *train, wish.from, wish.to);
    demand(!wish.leg || is_same_journey(*wish.leg, leg), "{} waits for another journey", e.order);
    auto const* const run = now_.find_open(wish.departure);
    auto const delay = run != nullptr ? run->status.delay_at(wish.from) : seconds{0};
    demand(wish.closes_at < leg.from.at + delay, "{} waits beyond its departure", e.order);
    wish.leg = leg;
    wishes.push_back(std::move(wish));
  }
}

void model::on(order_granted const& e, instant at) {
  auto& order = now_.orders.at(e.order);
  add_tickets(e.order, e.tickets);
  now_.trips.buy(e.order, e.tickets, now_.rides());
  auto const& given = order.tickets.front().sold;
  demand(std::ranges::any_of(order.wishes,
                             [&](waiting_wish const& wish) {
                               return wish.departure == given.departure &&
                                      is_same_journey(*wish.leg, given);
                             }),
         "{} gets a journey that it did not wait for", e.order);
  demand(now_.rides()({e.order, 0}).departs > at, "{} gets seats after its departure", e.order);
  order.wishes.clear();
  order.deposit = 0;
}

void model::on(payment_captured const& e, instant at) {
  auto& order = now_.orders.at(e.order);
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const ride = now_.rides()({e.order, static_cast<std::uint8_t>(i)});
    demand(!ride.runs || at < ride.departs, "{} is paid after its train has left", e.order);
  }
  order.is_paid = true;
}

void model::on(order_affected const& e, instant) {
  auto& order = now_.orders.at(e.order);
  order.schedule_notices += e.notifies && e.change == order_change::schedule_changed ? 1 : 0;
  demand(e.fee_free.empty() || e.change != order_change::delayed ||
             e.delay >= sale_limits{}.fee_free_delay,
         "{} is only {} s late and fee-free", e.order, e.delay.count());
  demand_reason(e);
  order.is_notified =
      order.is_notified || (e.notifies && e.change != order_change::platform_changed);
  for (auto const i : e.tickets) {
    if (e.change == order_change::connection_missed &&
        !std::exchange(order.tickets.at(i).is_missed, true)) {
      newly_missed_.push_back(e.order);
    }
  }
  for (auto const i : e.fee_free) {
    order.tickets.at(i).is_fee_free = true;
    order.tickets.at(i).is_lasting = order.tickets.at(i).is_lasting || e.is_lasting;
  }
}

void model::on(catalog_activated const& e, instant at) {
  activation_ = activation{.before = now_, .at = at, .on_conflict = e.on_conflict};
  now_.serial = serial_of(e.digest);
  now_.version = e.version;
}

void model::on(catalog_followed const&, instant at) {
  auto const done = std::exchange(activation_, std::nullopt).value();
  last_impact_ = check_activation({.before = done.before,
                                   .after = now_,
                                   .next = in_force(),
                                   .on_conflict = done.on_conflict,
                                   .began = done.at,
                                   .ended = at});
}

}  // namespace chepiao::sim::catalog
