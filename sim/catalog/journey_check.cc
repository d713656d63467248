#include "sim/catalog/journey_check.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "catalog/fare/refusals.h"
#include "sim/demand.h"

namespace chepiao::sim::catalog {
namespace {

// Passengers who have gone separate ways may depend on an adult of another journey.
bool is_about_split_party(booking_trips const& trips, refusal_id code) {
  auto const is_same = [](trip_leg const& a, trip_leg const& b) {
    return a.held.order == b.held.order && a.departure == b.departure && a.from == b.from &&
           a.is_lost == b.is_lost;
  };
  return (code == refusal_code::child_alone || code == refusal_code::too_many_lap_children) &&
         !std::ranges::all_of(trips, [&](passenger_trip const& trip) {
           return std::ranges::equal(trip.legs, trips.front().legs, is_same);
         });
}

class booking_checker {
 public:
  booking_checker(
      sales_state const& sales, engine const& machine, order_id id, instant now, sights& seen)
      : sales_{sales},
        engine_{machine},
        id_{id},
        now_{now},
        seen_{seen},
        totals_{sales.totals_of(id)},
        trips_{sales.trips_of(id)} {}

  void run() {
    auto const shown = engine_.find_booking(id_, now_);
    auto journeys = std::size_t{0};
    for (auto const& trip : trips_) {
      for (auto i = std::size_t{0}; i < trip.legs.size(); ++i) {
        demand(shown || trip.legs[i].closes == instant{}, "the booking {} has left too early", id_);
        journeys += trip.journey_begin(i) == i ? 1U : 0U;
      }
    }
    if (!shown) {
      return;
    }
    check_money(*shown);
    for (auto const& journey : shown->journeys) {
      journeys -= journey.passengers.size();
      check_journey(journey);
    }
    demand(journeys == 0, "{} shows another number of journeys", id_);
  }

 private:
  void check_money(booking_view const& shown) const {
    auto kept = std::int64_t{0};
    for (auto const id : sales_.bookings.at(id_)) {
      if (sales_.orders.at(id).is_paid) {
        auto const order = std::ranges::find(shown.orders, id, &order_view::order);
        demand(order != shown.orders.end() && order->booking() == id_, "{} is not part of {}", id,
               id_);
        kept += count(order->due - order->returned);
      }
    }
    demand(kept == totals_.kept, "{} has cost {}, but its tickets and fees come to {}", id_, kept,
           totals_.kept);
  }

  // Where the journey begins in the passenger's trip.
  std::size_t match_legs(party_journey const& journey, passenger_trip const& trip) const {
    auto const is_same = [](journey_leg const& shown, trip_leg const& leg) {
      auto tickets = ticket_set{};
      add_to(tickets, shown.tickets);
      return leg.is_among(tickets) && leg.is_lost == (shown.state == leg_state::lost);
    };
    for (auto i = std::size_t{0}; i < trip.legs.size(); i = trip.journey_end(i)) {
      if (std::ranges::equal(journey.legs, std::span{trip.legs}.subspan(i, trip.journey_end(i) - i),
                             is_same)) {
        return i;
      }
    }
    throw wrong{fmt::format("{} shows a journey that nobody intends", id_)};
  }

  void check_journey(party_journey const& journey) {
    auto rest = ticket_set{};
    auto with_return = ticket_set{};
    auto disrupted = std::size_t{0};
    auto first_open = std::set<std::size_t>{};
    for (auto const& who : journey.passengers) {
      auto const trip = std::ranges::find(trips_, who.document, &passenger_trip::passenger);
      demand(trip != trips_.end(), "{} shows a passenger who no longer travels", id_);
      auto const begin = match_legs(journey, *trip);
      auto const end = trip->journey_end(begin);
      auto const open = trip->is_disrupted(begin, now_) ? trip->first_open(begin, now_)
                                                        : trip->first_unused(begin, now_);
      disrupted += open < end ? 1U : 0U;
      first_open.insert(open - begin);
      auto first = std::size_t{0};
      while (first < begin && !trip->strands(first, begin, now_)) ++first;
      for (auto i = first; i < trip->legs.size() && !totals_.awaits_move; ++i) {
        auto const is_own = begin <= i && i < end;
        auto const is_left =
            i >= (is_own ? open : trip->first_open(i, now_)) && !trip->legs[i].is_lost;
        auto const tickets = is_left ? trip->legs[i].held : order_tickets{};
        add_to(with_return, tickets);
        if (is_own) {
          add_to(rest, tickets);
          check_leg_state(journey.legs[i - begin], *trip, i);
        }
      }
    }
    if (totals_.awaits_move || !sales_.orders.at(id_).is_paid) {
      return;
    }
    demand(disrupted > 0 || !journey.remedies, "{} has remedies without a disruption", id_);
    if (journey.remedies) {
      try_offer(journey.remedies->refund);
      try_offer(journey.remedies->refund_with_return);
    }
    // Passengers who came to the same trains by different changes may have different rights.
    if (disrupted == journey.passengers.size() && first_open.size() == 1) {
      demand(journey.remedies && first_open.contains(journey.remedies->first_open_leg),
             "{} has no remedies for the rest of a disrupted journey", id_);
      demand_offered(journey.remedies->refund, rest);
      demand_offered(journey.remedies->refund_with_return,
                     with_return == rest ? ticket_set{} : with_return);
    }
  }

  void check_leg_state(journey_leg const& shown, passenger_trip const& trip, std::size_t i) const {
    auto const& leg = trip.legs[i];
    if (leg.closes == instant{} || leg.is_lost) {
      return;
    }
    demand(trip.is_cut_off(i) == (shown.state != leg_state::valid),
           "{} is wrong about whether a leg can be travelled", id_);
    auto const parts = ticket_ids_in({leg.held});
    auto const& first = sales_.ticket(parts.front());
    auto const is_skipped = sales_.runs[first.run].status.skips_either(
        first.held.from, sales_.ticket(parts.back()).held.to);
    if (now_ < leg.departs && (is_skipped || trip.is_cut_off(i))) {
      demand(totals_.is_notified, "{} cannot be travelled, and nobody is notified", id_);
      demand(now_ < trip.free_with(i, {}, now_) || now_ >= leg.closes,
             "{} cannot be travelled, and is not free to leave", id_);
    }
  }

  refund_tickets refund_of(std::vector<ticket_id> tickets) const {
    return {.order = id_,
            .account = sales_.orders.at(id_).account,
            .tickets = {},
            .booking_tickets = std::move(tickets)};
  }

  void demand_offered(std::optional<refund_offer> const& offer, ticket_set const& due) const {
    auto const tickets = ticket_ids_in(due);
    if (offer) {
      demand(std::ranges::is_permutation(offer->tickets, tickets),
             "{} is offered a refund of other tickets", id_);
    } else if (!tickets.empty()) {
      auto const cost = engine_.quote(refund_of(tickets), now_);
      demand(!cost && ((totals_.is_changing && cost.error().code == refusal_code::change_pending) ||
                       is_about_split_party(trips_, cost.error().code)),
             "{} cannot leave a disrupted journey free of charge: {}", id_,
             cost ? "no offer" : row_of(cost.error().code).wire_code);
    }
  }

  void try_offer(std::optional<refund_offer> const& offer) {
    if (!offer) {
      return;
    }
    auto price = minor_units{};
    for (auto const id : offer->tickets) {
      price += sales_.ticket(id).held.price;
    }
    demand(offer->amount == price, "{} is offered less or more than it paid", id_);
    auto refund = refund_of(offer->tickets);
    refund.quoted = quoted_cost{.to_return = price, .valid_until = offer->until};
    demand(engine_.decide({.identity = {}, .body = refund}, now_).has_value(),
           "the refund offered to {} is refused", id_);
    demand(engine_.quote(refund, offer->until - milliseconds{1}).has_value(),
           "the refund offered to {} ends before its time", id_);
    ++seen_["journeys: refund offers tried"];
  }

  sales_state const& sales_;
  engine const& engine_;
  order_id id_;
  instant now_;
  sights& seen_;
  booking_totals totals_;
  booking_trips trips_;
};

leg_request request_for(plan const& in_force, leg_facts const& offered) {
  auto const* const train = in_force.running(offered.departure);
  demand(train != nullptr, "{} is offered, but does not run", offered.departure);
  auto out = leg_request{.departure = offered.departure, .seats = {}};
  for (auto i = std::size_t{0}; i < train->stops.size(); ++i) {
    if (time_on(offered.departure.day, train->stops[i].departs_s) == offered.from.at) {
      out.from = static_cast<stop_index>(i);
    } else if (time_on(offered.departure.day, train->stops[i].arrives_s) == offered.to.at) {
      out.to = static_cast<stop_index>(i);
    }
  }
  return out;
}

}  // namespace

void check_bookings(model const& expected, engine const& machine, instant now, sights& seen) {
  for (auto const& [id, members] : expected.state().bookings) {
    booking_checker{expected.state(), machine, id, now, seen}.run();
  }
}

void check_alternative(model const& expected,
                       engine const& machine,
                       order_affected const& e,
                       instant now,
                       sights& seen) {
  auto const& sales = expected.state();
  auto const& order = sales.orders.at(e.order);
  if (!e.alternative || !order.is_paid || sales.totals_of(e.order).is_changing) {
    return;
  }
  auto change = change_tickets{.order = e.order,
                               .account = order.account,
                               .tickets = e.tickets,
                               .new_order = {1, 1},
                               .leg = request_for(expected.in_force(), *e.alternative)};
  change.leg.place_class = order.tickets.at(e.tickets.front()).held.place_class;
  auto cost = machine.quote(change, now);
  // The offer names no class, and another one may cost more.
  auto const has_own_class = cost.has_value();
  if (!cost && (cost.error().code == refusal_code::sold_out ||
                cost.error().code == refusal_code::unknown_class)) {
    change.leg.place_class =
        static_cast<place_class_id>((std::to_underlying(change.leg.place_class) + 1) % kClasses);
    cost = machine.quote(change, now);
  }
  if (!cost) {
    demand(is_about_split_party(sales.trips_of(e.order), cost.error().code),
           "the train offered to {} is refused as {}", e.order,
           row_of(cost.error().code).wire_code);
    return;
  }
  demand(cost->fee == minor_units{} && (!has_own_class || cost->to_pay == minor_units{}) &&
             machine.decide({.identity = {}, .body = change}, now).has_value(),
         "the train offered to {} is not free", e.order);
  ++seen["journeys: offered trains tried"];
}

}  // namespace chepiao::sim::catalog
