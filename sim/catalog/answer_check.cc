#include "sim/catalog/answer_check.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "catalog/fare/refusals.h"
#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

bool has_room_for(model const& expected, hold_seats const& asked, instant now) {
  auto const& leg = asked.legs.front();
  auto const& in_force = expected.in_force();
  auto const* const train = in_force.running(leg.departure);
  if (asked.legs.size() > 1 || asked.promo || train == nullptr ||
      time_on(leg.departure.day, train->stops.front().departs_s) <= now) {
    return false;
  }
  auto const is_unique = [&](station_id at) {
    return std::ranges::count(train->stops, at, &stop_plan::station) == 1;
  };
  if (!is_unique(leg.stations->from) || !is_unique(leg.stations->to) ||
      !train->serves(leg.stations->from, leg.stations->to, 0, train->stops.size())) {
    return false;
  }
  auto const* const run = expected.state().find(leg.departure);
  if (run == nullptr) {
    return in_force.formations[train->formation]
               .coaches.at(std::to_underlying(leg.place_class))
               .seats >= asked.passengers.size();
  }
  return run->starts() > now && !run->status.sales_closed && run->status.skipped.empty() &&
         count_free(expected.state().taken_segments(*run, leg.place_class),
                    *train->stop_at(leg.stations->from),
                    *train->stop_at(leg.stations->to)) >= asked.passengers.size();
}

bool is_refundable(sales_state const& sales, refund_tickets const& asked, instant now) {
  auto const is_changing = std::ranges::any_of(sales.orders, [&](auto const& entry) {
    return entry.second.replaces && mask_in(entry.second.replaces->parts(), asked.order).any();
  });
  auto const& tickets = sales.orders.at(asked.order).tickets;
  // A change can leave a child in another order than its adult.
  auto const needs_escort = [&](modelled_ticket const& t) {
    return t.is_live && t.held.type == passenger_type::child &&
           std::ranges::count(tickets, t.run, &modelled_ticket::run) > 0;
  };
  for (auto const other : sales.bookings.at(sales.orders.at(asked.order).booking)) {
    if (other != asked.order && std::ranges::any_of(sales.orders.at(other).tickets, needs_escort)) {
      return false;
    }
  }
  return asked.tickets.empty() && asked.booking_tickets.empty() && !is_changing &&
         std::ranges::any_of(tickets, &modelled_ticket::is_live) &&
         std::ranges::all_of(tickets, [&](modelled_ticket const& t) {
           return !t.is_live || (t.latest.from.at > now && !sales.runs[t.run].is_closed);
         });
}

void check_leg_sold(modelled_order const& order,
                    order_id id,
                    std::size_t number,
                    leg_request const& leg) {
  auto boards = false;
  auto alights = false;
  for (auto const& t : order.tickets) {
    if (t.held.leg == number) {
      boards = boards || t.sold.from.station.id == leg.stations->from;
      alights = alights || t.sold.to.station.id == leg.stations->to;
    }
  }
  demand(boards && alights, "{} is for other stations than were asked for", id);
}

}  // namespace

bool must_be_granted(model const& expected, command_body const& body, instant now) {
  if (auto const* const hold = std::get_if<hold_seats>(&body)) {
    return has_room_for(expected, *hold, now);
  }
  auto const* const refund = std::get_if<refund_tickets>(&body);
  return refund != nullptr && is_refundable(expected.state(), *refund, now);
}

void check_refused(model const& expected,
                   change_tickets const& change,
                   refusal_id code,
                   instant now) {
  auto const& sales = expected.state();
  auto const& in_force = expected.in_force();
  auto route = std::vector<ride>{};
  auto const add_ride = [&](leg_request const& leg) {
    auto const* const run = sales.find_open(leg.departure);
    route.push_back(expected_ride(
        in_force.leg(leg.departure, *in_force.running(leg.departure), leg.from, leg.to),
        run != nullptr ? run->status : departure_status{}, leg.from, leg.to));
  };
  add_ride(change.leg);
  std::ranges::for_each(change.onward, add_ride);
  auto replaced = ticket_set{};
  add_to(replaced, change.booking_tickets);
  auto fits = is_one_journey(route);
  auto is_free = true;
  for (auto const& trip : sales.trips_of(change.order)) {
    fits = fits && !trip.misfit(replaced, route, false);
    is_free = is_free && now < trip.free_change_until(replaced, now);
  }
  auto const is_any = [&](auto... codes) { return ((code == codes) || ...); };
  auto const is_unfounded =
      (fits && is_any(refusal_code::connection_broken, refusal_code::return_before_outward)) ||
      (is_free && is_any(refusal_code::change_too_late, refusal_code::unknown_order)) ||
      (!sales.totals_of(change.order).is_changing && is_any(refusal_code::change_pending)) ||
      is_any(refusal_code::already_refunded, refusal_code::not_changeable,
             refusal_code::unknown_ticket, refusal_code::invalid_field);
  demand(!is_unfounded, "a change of {} is refused as {}", change.order, row_of(code).wire_code);
}

void check_granted(model const& expected, command_body const& body) {
  auto const& sales = expected.state();
  if (auto const* const hold = std::get_if<hold_seats>(&body)) {
    for (auto i = std::size_t{0}; i < hold->legs.size(); ++i) {
      check_leg_sold(sales.orders.at(hold->order), hold->order, i, hold->legs[i]);
    }
  } else if (auto const* const change = std::get_if<change_tickets>(&body)) {
    check_leg_sold(sales.orders.at(change->new_order), change->new_order, 0, change->leg);
    for (auto i = std::size_t{0}; i < change->onward.size(); ++i) {
      check_leg_sold(sales.orders.at(change->new_order), change->new_order, i + 1,
                     change->onward[i]);
    }
    auto const& order = sales.orders.at(change->new_order);
    for (auto const id : change->booking_tickets) {
      demand(
          order.replaces ? has_ticket(replaced_by(*order.replaces), id) : !sales.ticket(id).is_live,
          "{} replaces only some of the tickets", change->new_order);
    }
  } else if (auto const* const refund = std::get_if<refund_tickets>(&body)) {
    for (auto const id : refund->booking_tickets) {
      demand(!sales.ticket(id).is_live, "only some tickets of {} are refunded", refund->order);
    }
  } else if (auto const* const join = std::get_if<join_waitlist>(&body)) {
    auto const& wishes = sales.orders.at(join->order).wishes;
    for (auto i = std::size_t{0}; i < join->wishes.size(); ++i) {
      auto const& leg = *wishes.at(i).leg;
      demand(leg.from.station.id == join->wishes[i].stations->from &&
                 leg.to.station.id == join->wishes[i].stations->to,
             "{} waits for other stations than were asked for", join->order);
    }
  } else if (auto const* const shorten = std::get_if<shorten_departure>(&body)) {
    auto const& run = *sales.find(shorten->departure);
    demand(run.train.station(run.runs_from) == shorten->stations->from &&
               run.train.station(run.runs_to) == shorten->stations->to,
           "{} is shortened to other stations than were asked for", run.id);
  } else if (auto const* const delay = std::get_if<delay_departure>(&body)) {
    auto const& run = *sales.find(delay->departure);
    auto const& from = delay->delays.front();
    auto is_delayed = false;
    for (auto i = std::size_t{0}; i < run.train.stops.size(); ++i) {
      is_delayed =
          is_delayed || (run.train.stops[i].station == from.stop.station &&
                         is_delayed_by(run.status, static_cast<stop_index>(i), from.delay));
    }
    demand(is_delayed, "{} is not delayed at the station that was named", run.id);
  }
}

}  // namespace chepiao::sim::catalog
