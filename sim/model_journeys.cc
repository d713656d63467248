#include <algorithm>
#include <utility>

#include "sim/demand.h"
#include "sim/model.h"

// The model's rules for bookings and their journeys.

namespace chepiao::sim {

ride model::ride_on(departure_id id, stop_index from, stop_index to) const {
  auto const departs = railway_->departs(id, std::to_underlying(from));
  auto const arrives = railway_->arrives(id, std::to_underlying(to));
  return {.departure = id,
          .from = station_id{railway::station(id.service, std::to_underlying(from))},
          .to = station_id{railway::station(id.service, std::to_underlying(to))},
          .sold_departs = departs,
          .sold_arrives = arrives,
          .departs = departs,
          .arrives = arrives,
          .runs = is_run(id, from, to),
          .closes = closed_.contains(id) ? instant{} : closes(id)};
}

trip_register::ride_source model::rides() const {
  return [this](ticket_id id) {
    auto const& o = orders_.at(id.order);
    auto const& t = o.tickets.at(id.index);
    auto out = ride_on(t.departure, t.from, t.to);
    out.is_unseated = t.place == ticket_place::none;
    out.awaits_move = !out.runs || out.is_unseated;
    out.is_freed = fee_free_.contains(id);
    out.is_marked_missed = missed_.contains(id);
    out.free_until = plain(o, id.index).free_until;
    out.is_checked_in = is_in(o.checked_in, id.index);
    return out;
  };
}

booking_trips model::trips_of(order_view const& o) const {
  return trips_.of(o.booking(), rides());
}

std::optional<refusal_id> model::sequence_refusal(hold_seats const& asked) const {
  auto const ride_of = [&](leg_request const& l) { return ride_on(l.departure, l.from, l.to); };
  for (auto i = std::size_t{1}; i < asked.legs.size(); ++i) {
    auto const feeder = ride_of(asked.legs[i - 1]);
    auto const onward = ride_of(asked.legs[i]);
    if (asked.channel != sales_channel::agency && feeder.to == onward.from &&
        onward.departs < feeder.arrives) {
      return ride_of(asked.legs.back()).to == ride_of(asked.legs.front()).from
                 ? refusal_code::return_before_outward
                 : refusal_code::connection_broken;
    }
  }
  return {};
}

std::optional<refusal_id> model::route_refusal(order_tickets old,
                                               leg_request const& leg,
                                               bool is_move) const {
  auto const route = ride_on(leg.departure, leg.from, leg.to);
  auto const& o = orders_.at(old.order);
  auto const trips = trips_of(o);
  for (auto const i : ticket_indices(old.tickets)) {
    auto const own = std::ranges::find(trips, o.tickets[i].document, &passenger_trip::passenger);
    if (auto const refused = own->misfit({old}, {&route, 1}, is_move)) {
      return refused;
    }
  }
  return {};
}

bool model::has_unpaid_change(order_id booking, document_hash who) const {
  return std::ranges::any_of(orders_, [&](auto const& entry) {
    auto const& o = entry.second;
    return o.status == order_status::reserved && o.booking() == booking &&
           std::ranges::count(o.tickets, who, &held_ticket::document) > 0;
  });
}

std::optional<std::int64_t> model::refund_fee(order_tickets taken,
                                              std::size_t ticket,
                                              instant now) const {
  auto const& o = orders_.at(taken.order);
  return is_free_with(trips_of(o), {o.order, static_cast<std::uint8_t>(ticket)}, {taken}, now)
             ? std::optional{std::int64_t{0}}
             : plain_refund_fee(plain(o, ticket), now);
}

void model::happen(order_affected const& e, instant) {
  auto const& o = order(e.order);
  if (e.change == order_change::not_running) {
    demand(owed_notices_.erase(e.order) == 1 && e.notifies && e.fee_free.empty(),
           "order {} is notified of a train that it does not lose", e.order);
  } else if (e.change == order_change::connection_missed) {
    auto const trips = trips_of(o);
    for (auto const i : ticket_indices(ticket_mask(e.tickets) | ticket_mask(e.fee_free))) {
      demand(has_reason_to_be_freed(trips, {e.order, i}),
             "order {} is freed, but its journey is whole", e.order);
    }
    std::ranges::for_each(e.tickets, [&](auto i) { missed_.insert({e.order, i}); });
  } else {
    demand(std::exchange(owed_free_, std::nullopt) ==
                   order_tickets{e.order, ticket_mask(e.fee_free)} &&
               !e.notifies,
           "order {} gets free tickets without a reason", e.order);
  }
  std::ranges::for_each(e.fee_free, [&](auto i) { fee_free_.insert({e.order, i}); });
}

void model::demand_nothing_owed(instant now) {
  demand(!owed_free_, "somebody was moved, and may not give the tickets back for free");
  demand(owed_endings_.empty() && owed_notices_.empty(),
         "somebody waits for a train that is not run, and is not notified");
  for (auto const id : std::exchange(owed_protection_, {})) {
    for (auto const& trip : trips_of(order(id))) {
      trip.demand_protected(now);
    }
  }
}

// A booking's orders leave together, and an order that was never paid leaves alone.
bool model::may_leave(order_view const& o) const {
  auto const is_abandoned = [](order_view const& one) {
    return one.status == order_status::cancelled || one.status == order_status::expired;
  };
  auto const keeps_booking = [&](auto const& entry) {
    auto const& other = entry.second;
    return other.booking() == o.booking() && !is_abandoned(other) && !is_over(other);
  };
  return is_over(o) && (is_abandoned(o) || std::ranges::none_of(orders_, keeps_booking));
}

// An unpaid change that outlasts its booking knows only the order that it was to replace.
void model::forget_booking_of(order_id id) {
  trips_.forget(id);
  for (auto& [other, o] : orders_) {
    if (o.replaces && o.replaces->order == id) {
      o.replaces->booking = id;
    }
  }
}

}  // namespace chepiao::sim
