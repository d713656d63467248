#include "sim/trips.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/demand.h"

namespace chepiao::sim {
namespace {

constexpr auto kTimeToChange = milliseconds{std::chrono::minutes{5}};

milliseconds sold_wait(ride const& feeder, ride const& onward) {
  return onward.sold_departs - feeder.sold_arrives;
}

bool is_connection(ride const& feeder, ride const& onward) {
  auto const wait = sold_wait(feeder, onward);
  return wait >= milliseconds{0} && wait <= std::chrono::hours{feeder.to == onward.from ? 12 : 3};
}

bool comes_after(ride const& feeder, ride const& onward) {
  return feeder.to == onward.from || sold_wait(feeder, onward) >= milliseconds{0};
}

void fill_ride(trip_leg& leg, trip_register::ride_source const& ride_of) {
  auto const parts = ticket_indices(leg.held.tickets);
  static_cast<ride&>(leg) = ride_of({leg.held.order, parts.front()});
  for (auto const index : std::span{parts}.subspan(1)) {
    auto const part = ride_of({leg.held.order, index});
    leg.to = part.to;
    leg.sold_arrives = part.sold_arrives;
    leg.arrives = part.arrives;
    leg.runs = leg.runs && part.runs;
    leg.awaits_move = leg.awaits_move || part.awaits_move;
    leg.is_freed = leg.is_freed || part.is_freed;
    auto const [earlier, later] = std::minmax({leg.free_until, part.free_until});
    leg.free_until = earlier == instant{} ? later : earlier;
  }
  leg.runs = leg.runs && !leg.is_lost;
  leg.awaits_move = leg.awaits_move && !leg.is_lost;
  leg.closes = leg.is_checked_in && !leg.is_lost ? instant{} : leg.closes;
}

std::vector<trip_leg> legs_held_by(document_hash passenger,
                                   order_id order,
                                   std::span<held_ticket const> tickets) {
  auto masks = std::map<std::uint8_t, ticket_mask>{};
  auto adults = masks;
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    if (tickets[i].type != passenger_type::child) {
      adults[tickets[i].leg] |= ticket_bit(i);
    }
    if (tickets[i].document == passenger) {
      masks[tickets[i].leg] |= ticket_bit(i);
    }
  }
  auto out = std::vector<trip_leg>{};
  for (auto const& [number, mask] : masks) {
    out.emplace_back().held = {order, mask};
    out.back().escorts = (adults[number] & mask).empty() ? adults[number] : ticket_mask{};
  }
  return out;
}

// A journey ends before a long wait. One that comes back to a station ends at its longest wait.
void number_journeys(std::vector<trip_leg>& legs) {
  auto const wait_before = [&](std::size_t i) { return sold_wait(legs[i - 1], legs[i]); };
  auto begin = std::size_t{0};
  for (auto at = std::size_t{1}; at < legs.size(); ++at) {
    auto loop = at;
    for (auto i = begin; i < at; ++i) {
      loop = legs[i].from == legs[at].to ? i : loop;
    }
    if (!is_connection(legs[at - 1], legs[at])) {
      begin = at;
    } else if (loop < at) {
      begin = loop + 1;
      for (auto i = begin; i <= at; ++i) {
        begin = wait_before(i) >= wait_before(begin) ? i : begin;
      }
      at = begin;
    }
    legs[at].journey = begin;
  }
}

template <typename Test>
bool holds_for_leg_of(booking_trips const& trips, ticket_id ticket, Test const& test) {
  for (auto const& trip : trips) {
    for (auto i = std::size_t{0}; i < trip.legs.size(); ++i) {
      if (has_ticket({trip.legs[i].held}, ticket)) {
        return test(trip, i);
      }
    }
  }
  return false;
}

}  // namespace

bool cannot_connect(ride const& feeder, ride const& onward) {
  auto const wait = onward.departs - feeder.arrives;
  auto const sold = sold_wait(feeder, onward);
  return feeder.departure != onward.departure && wait < kTimeToChange &&
         (sold < milliseconds{0} || wait < sold);
}

bool is_one_journey(std::span<ride const> route) {
  return std::ranges::adjacent_find(route, [](ride const& feeder, ride const& onward) {
           return !is_connection(feeder, onward) || cannot_connect(feeder, onward);
         }) == route.end();
}

std::size_t passenger_trip::journey_begin(std::size_t leg) const {
  return leg > 0 && legs[leg - 1].journey == legs[leg].journey ? journey_begin(leg - 1) : leg;
}

std::size_t passenger_trip::journey_end(std::size_t leg) const {
  auto const next = leg + 1;
  return next < legs.size() && legs[next].journey == legs[leg].journey ? journey_end(next) : next;
}

bool passenger_trip::is_missed(std::size_t leg) const {
  if (leg == 0 || leg >= legs.size()) {
    return false;
  }
  auto const& feeder = legs[leg - 1];
  auto const& onward = legs[leg];
  return feeder.runs && onward.runs && cannot_connect(feeder, onward) &&
         (feeder.journey == onward.journey || comes_after(feeder, onward));
}

bool passenger_trip::breaks_at(std::size_t leg) const {
  return legs[leg].is_lost || (!legs[leg].runs && legs[leg].is_freed) || is_missed(leg);
}

bool passenger_trip::is_cut_off(std::size_t leg) const {
  return breaks_at(leg) || (leg > journey_begin(leg) && is_cut_off(leg - 1));
}

instant passenger_trip::free_until(std::size_t leg) const {
  return std::min(legs[leg].closes, is_cut_off(leg) ? instant::max() : legs[leg].free_until);
}

instant passenger_trip::open_until(std::size_t leg) const {
  return std::min(legs[leg].closes, std::max(free_until(leg), legs[leg].departs));
}

std::size_t passenger_trip::first_open(std::size_t leg, instant now) const {
  auto out = journey_begin(leg);
  for (auto i = out; i < journey_end(leg); ++i) {
    out = now < open_until(i) ? out : i + 1;
  }
  return out;
}

bool passenger_trip::is_disrupted(std::size_t leg, instant now) const {
  for (auto i = first_open(leg, now); i < journey_end(leg); ++i) {
    if (now < free_until(i)) {
      return true;
    }
  }
  return false;
}

std::size_t passenger_trip::first_unused(std::size_t leg, instant now) const {
  auto const end = journey_end(leg);
  auto out = end;
  for (auto i = journey_begin(leg); i < end; ++i) {
    if (legs[i].closes <= now) {
      out = end;
    } else if (legs[i].is_lasting && !legs[i].is_lost) {
      out = std::min(out, i);
    }
  }
  return out;
}

bool passenger_trip::strands(std::size_t outward, std::size_t home, instant now) const {
  auto is_cancelled = false;
  for (auto i = first_open(home, now); i < journey_end(home); ++i) {
    is_cancelled = is_cancelled || legs[i].is_lost || (!legs[i].runs && legs[i].is_freed);
  }
  auto const begin = journey_begin(outward);
  return is_cancelled && begin < journey_begin(home) && first_open(begin, now) == begin &&
         legs[begin].from == legs[journey_end(home) - 1].to;
}

instant passenger_trip::free_with(std::size_t leg, ticket_set const& taken, instant now) const {
  // Whether something is left of the journey from `first` on, and all of that is given back.
  auto const gives_up = [&](std::size_t journey, std::size_t first) {
    auto out = first < journey_end(journey);
    for (auto i = first; i < journey_end(journey); ++i) {
      out = out && (legs[i].is_lost || legs[i].is_among(taken));
    }
    return out;
  };
  auto const unused = first_unused(leg, now);
  auto is_free = now < free_until(leg) || (leg >= unused && legs[leg].is_lasting);
  for (auto begin = std::size_t{0}; begin <= leg && !is_free; begin = journey_end(begin)) {
    auto has_reason = is_disrupted(begin, now);
    for (auto home = journey_end(begin); home < legs.size(); home = journey_end(home)) {
      has_reason =
          has_reason || (strands(begin, home, now) && gives_up(home, first_open(home, now)));
    }
    is_free = (has_reason && gives_up(begin, first_open(begin, now))) ||
              gives_up(begin, first_unused(begin, now));
  }
  if (!is_free) return {};
  return leg >= unused ? legs[leg].closes : open_until(leg);
}

instant passenger_trip::free_change_until(ticket_set const& taken, instant now) const {
  auto follows_a_break = false;
  auto until = instant::max();
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    if (legs[i].is_among(taken)) {
      auto const unused_until = i >= first_unused(i, now) ? legs[i].closes : open_until(i);
      until = std::min(until, follows_a_break ? unused_until : free_with(i, taken, now));
    } else if (i + 1 == journey_end(i) && is_cut_off(i) && now < legs[i].closes) {
      follows_a_break = true;
    }
  }
  return until;
}

std::optional<refusal_id> passenger_trip::misfit(ticket_set const& replaced,
                                                 std::span<ride const> route,
                                                 bool is_move) const {
  auto gone = std::vector<std::size_t>{};
  auto before = std::vector<std::size_t>{};
  auto after = std::vector<std::size_t>{};
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    if (legs[i].is_among(replaced)) {
      gone.push_back(i);
    } else if (legs[i].runs) {
      (gone.empty() ? before : after).push_back(i);
    }
  }
  // The rides take the places of the legs `a` and `b`.
  auto const refusal_between = [&](std::size_t a, ride const& feeder, std::size_t b,
                                   ride const& onward) -> std::optional<refusal_id> {
    auto const is_late = cannot_connect(feeder, onward);
    if (legs[a].journey == legs[b].journey) {
      auto const meet =
          feeder.to == onward.from || (feeder.to == legs[a].to && onward.from == legs[b].from);
      return meet && !is_late ? std::nullopt : std::optional{refusal_code::connection_broken};
    }
    auto const must_follow = is_move || comes_after(feeder, onward) ||
                             legs[journey_end(a) - 1].to == legs[journey_begin(b)].from ||
                             legs[journey_end(b) - 1].to == legs[journey_begin(a)].from;
    return must_follow && is_late ? std::optional{refusal_code::return_before_outward}
                                  : std::nullopt;
  };
  auto out = std::optional<refusal_id>{};
  if (!gone.empty() && !before.empty()) {
    out = refusal_between(before.back(), legs[before.back()], gone.front(), route.front());
  }
  if (!out && !after.empty()) {
    out = refusal_between(gone.back(), route.back(), after.front(), legs[after.front()]);
  }
  return out;
}

void passenger_trip::demand_protected(instant now) const {
  if (std::ranges::any_of(legs, &ride::awaits_move)) {
    return;
  }
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto const& leg = legs[i];
    if (is_missed(i) && now < std::max(leg.arrives, legs[i - 1].arrives)) {
      demand(leg.is_marked_missed && leg.is_freed && legs[i - 1].is_freed,
             "{} misses its connection and is not fee-free", leg.held.order);
    }
    demand(leg.is_freed || !leg.runs || leg.departs <= now || !is_cut_off(journey_end(i) - 1),
           "{} is part of a broken journey and is not fee-free", leg.held.order);
  }
}

bool is_free_with(booking_trips const& trips,
                  ticket_id ticket,
                  ticket_set const& taken,
                  instant now) {
  return holds_for_leg_of(trips, ticket, [&](passenger_trip const& trip, std::size_t leg) {
    return now < trip.free_with(leg, taken, now);
  });
}

bool has_reason_to_be_freed(booking_trips const& trips, ticket_id ticket) {
  return holds_for_leg_of(trips, ticket, [](passenger_trip const& trip, std::size_t leg) {
    return trip.is_cut_off(trip.journey_end(leg) - 1) || trip.is_missed(leg + 1);
  });
}

void trip_register::buy(order_id order,
                        std::span<held_ticket const> tickets,
                        ride_source const& ride_of) {
  auto& trips = trips_[order];
  for (auto const& t : tickets) {
    if (std::ranges::count(trips, t.document, &passenger_trip::passenger) == 0) {
      auto legs = legs_held_by(t.document, order, tickets);
      std::ranges::for_each(legs, [&](trip_leg& leg) { fill_ride(leg, ride_of); });
      std::ranges::sort(legs, {}, &ride::sold_departs);
      number_journeys(legs);
      trips.push_back({t.document, std::move(legs)});
    }
  }
}

void trip_register::change(order_id booking,
                           ticket_set const& replaced,
                           order_id order,
                           std::span<held_ticket const> tickets) {
  auto const is_replaced = [&](trip_leg const& leg) { return leg.is_among(replaced); };
  for (auto& trip : trips_.at(booking)) {
    auto fresh = legs_held_by(trip.passenger, order, tickets);
    auto const first = std::ranges::find_if(trip.legs, is_replaced);
    demand(fresh.empty() == (first == trip.legs.end()), "{} is for other passengers", order);
    for (auto& leg : fresh) {
      leg.journey = first->journey;
    }
    trip.legs.insert(first, fresh.begin(), fresh.end());
    std::erase_if(trip.legs, is_replaced);
  }
}

void trip_register::refund(order_id booking,
                           tickets_refunded const& e,
                           ride_source const& ride_of) {
  auto const refunded = ticket_set{{e.order, ticket_mask(e.tickets)}};
  auto& unseated = unseated_[e.order];
  for (auto const i : e.tickets) {
    unseated |= ride_of({e.order, i}).is_unseated ? ticket_bit(i) : ticket_mask{};
  }
  for (auto& trip : trips_.at(booking)) {
    for (auto& leg : trip.legs) {
      if (leg.is_among(refunded)) {
        fill_ride(leg, ride_of);
        leg.is_lost = leg.awaits_move || e.cause == refund_cause::disruption;
        leg.is_refunded = true;
      }
      // Orders do not say why a child's ticket was refunded, so it counts as lost with an adult's
      // seat even if the buyer gave it back.
      leg.is_lost = leg.is_lost || (leg.is_refunded && leg.held.order == e.order &&
                                    (leg.escorts & unseated).any());
    }
  }
}

booking_trips trip_register::of(order_id booking, ride_source const& ride_of) const {
  auto out = trips_.contains(booking) ? trips_.at(booking) : booking_trips{};
  for (auto& trip : out) {
    std::erase_if(trip.legs, [](trip_leg const& leg) { return leg.is_refunded && !leg.is_lost; });
    std::ranges::for_each(trip.legs, [&](trip_leg& leg) { fill_ride(leg, ride_of); });
  }
  std::erase_if(out, [](passenger_trip const& trip) { return trip.legs.empty(); });
  return out;
}

}  // namespace chepiao::sim
