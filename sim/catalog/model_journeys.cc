#include <algorithm>
#include <chrono>
#include <set>
#include <utility>
#include <variant>

#include "sim/catalog/model.h"
#include "sim/demand.h"

// The part of the model that follows bookings and their journeys.

namespace chepiao::sim::catalog {

ticket_set replaced_by(exchange const& change) {
  auto out = change.parts();
  add_to(out, ticket_ids_in(change.rebooks));
  return out;
}

ride expected_ride(leg_facts const& leg,
                   departure_status const& status,
                   stop_index from,
                   stop_index to) {
  auto const departs = leg.from.at + status.delay_at(from);
  return {.departure = leg.departure,
          .from = leg.from.station.id,
          .to = leg.to.station.id,
          .sold_departs = leg.from.at,
          .sold_arrives = leg.to.at,
          .departs = departs,
          .arrives = std::max(departs, leg.to.at + status.arrival_delay_at(to)),
          .runs = !status.skips_either(from, to)};
}

trip_register::ride_source sales_state::rides() const {
  return [this](ticket_id id) {
    static auto const kOnTime = departure_status{};
    auto const& t = ticket(id);
    auto const& run = runs[t.run];
    auto const is_placed = t.held.place != ticket_place::none;
    auto out = expected_ride(t.latest, is_placed ? run.status : kOnTime, t.held.from, t.held.to);
    out.departure = run.id;
    out.sold_departs = t.sold.from.at;
    out.sold_arrives = t.sold.to.at;
    out.runs = is_placed ? out.runs && run.carries(t.held.from, t.held.to)
                         : run.train.serves(out.from, out.to, std::to_underlying(run.runs_from),
                                            std::to_underlying(run.runs_to));
    out.is_unseated = !is_placed;
    out.awaits_move = !has_place(t);
    out.is_freed = t.is_fee_free;
    out.is_lasting = t.is_lasting;
    out.is_marked_missed = t.is_missed;
    out.closes = run.is_closed ? instant{} : run.closes_at;
    if (run.is_closed) {
      return out;
    }
    if (out.awaits_move || (t.is_fee_free && (t.is_missed || !out.runs))) {
      out.free_until = instant::max();
    } else if (t.is_fee_free) {
      out.free_until =
          out.departs < out.sold_departs ? out.sold_departs + std::chrono::hours{1} : out.departs;
    }
    return out;
  };
}

booking_trips sales_state::trips_of(order_id id) const {
  return trips.of(orders.at(id).booking, rides());
}

booking_totals sales_state::totals_of(order_id id) const {
  auto out = booking_totals{};
  for (auto const member : bookings.at(orders.at(id).booking)) {
    auto const& order = orders.at(member);
    out.fees += order.fees;
    out.kept += order.fees + (order.is_paid ? order.deposit : 0);
    for (auto const& t : order.tickets) {
      out.kept += order.is_paid && t.is_live ? count(t.held.price) : 0;
      out.awaits_move = out.awaits_move || (t.is_live && !has_place(t));
    }
    out.is_notified = out.is_notified || order.is_notified;
    out.is_changing = out.is_changing || order.replaces.has_value();
  }
  return out;
}

// The refunds of one record are one request, so their fees depend on each other.
void model::demand_refund_fees(record const& r) const {
  auto refunds = std::vector<tickets_refunded const*>{};
  auto taken = ticket_set{};
  for (auto const& one : r.events) {
    if (auto const* const e = std::get_if<tickets_refunded>(&one)) {
      refunds.push_back(e);
      add_to(taken, order_tickets{e->order, ticket_mask(e->tickets)});
    }
  }
  for (auto const* const e : refunds) {
    auto const trips = now_.trips_of(e->order);
    auto fee = std::int64_t{0};
    for (auto const i : e->tickets) {
      auto const id = ticket_id{e->order, i};
      auto const own = now_.rides()(id);
      if (e->cause == refund_cause::asked && r.at >= own.free_until &&
          !is_free_with(trips, id, taken, r.at)) {
        demand(r.at < own.departs, "{} is refunded after its departure", e->order);
        fee += count(now_.ticket(id).held.price) * kRefundPercent / 100;
      }
    }
    demand(count(e->fee) == fee, "refunding {} costs {} instead of {}", e->order, count(e->fee),
           fee);
  }
}

void model::demand_possible(order_reserved const& e) const {
  auto route = std::vector<ride>{};
  for (auto i = std::size_t{0}; i < e.tickets.size(); ++i) {
    if (e.tickets[i].document == e.tickets.front().document) {
      route.push_back(now_.rides()({e.order, static_cast<std::uint8_t>(i)}));
    }
  }
  demand(!e.replaces || is_one_journey(route), "the legs of {} do not connect", e.order);
  for (auto const& trip : now_.trips_of(e.order)) {
    demand(!e.replaces || !trip.misfit(replaced_by(*e.replaces), route, is_move_),
           "{} does not fit the rest of its booking", e.order);
    for (auto i = std::size_t{0}; !e.replaces && i < trip.legs.size(); ++i) {
      demand(!trip.is_missed(i), "{} is sold with a broken connection", e.order);
    }
  }
}

// What a version frees is checked once all departures have followed it.
void model::demand_reason(order_affected const& e) const {
  if (e.change == order_change::connection_missed && !is_following()) {
    auto const trips = now_.trips_of(e.order);
    for (auto const i : ticket_indices(ticket_mask(e.tickets) | ticket_mask(e.fee_free))) {
      demand(has_reason_to_be_freed(trips, {e.order, i}), "{} is freed, but its journey is whole",
             e.order);
    }
  } else if (e.change == order_change::not_running) {
    demand(e.fee_free.empty() ||
               std::ranges::any_of(e.tickets,
                                   [&](auto i) { return !now_.rides()({e.order, i}).runs; }),
           "{} is freed, but its train stops", e.order);
  }
}

void model::demand_protection(record const& r, std::optional<departure_id> delayed) const {
  auto affected = std::set<order_id>{};
  for (auto const& one : r.events) {
    if (auto const* const refund = std::get_if<tickets_refunded>(&one);
        refund != nullptr && refund->cause == refund_cause::disruption) {
      affected.insert(refund->order);
    } else if (auto const* const paid = std::get_if<payment_captured>(&one);
               paid != nullptr && !now_.bookings.contains(paid->order)) {
      affected.insert(paid->order);
    } else if (auto const* const moved = std::get_if<order_reserved>(&one);
               moved != nullptr && is_move_) {
      demand(
          std::ranges::all_of(now_.orders.at(moved->order).tickets, &modelled_ticket::is_fee_free),
          "{} is a forced move and is not fee-free", moved->order);
    }
  }
  if (auto const* const run = delayed ? now_.find_open(*delayed) : nullptr) {
    for (auto const& [id, order] : now_.orders) {
      if (std::ranges::any_of(order.tickets, [&](modelled_ticket const& t) {
            return t.is_live && &now_.runs[t.run] == run;
          })) {
        affected.insert(id);
      }
    }
  }
  for (auto const id : affected) {
    for (auto const& trip : now_.trips_of(id)) {
      trip.demand_protected(r.at);
    }
  }
}

}  // namespace chepiao::sim::catalog
