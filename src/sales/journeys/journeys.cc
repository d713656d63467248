#include "sales/journeys/journeys.h"

#include <algorithm>
#include <utility>

#include "sales/command/expected_times.h"
#include "sales/journeys/connection.h"

namespace chepiao {
namespace {

// A leg that one passenger has or had.
struct issued_leg {
  order_view const* order = nullptr;
  journey_leg leg;
  bool is_current = false;                 // live, or lost and not rebooked
  bool is_original = true;                 // it replaces none of the others
  std::vector<std::size_t> replaced_by{};  // in order of travel

  held_ticket const& ticket() const { return order->tickets[leg.tickets.front().index]; }
};

bool has_issued_legs(order_view const& order) {
  return order.status == order_status::ticketed || order.status == order_status::refunded ||
         order.status == order_status::changed ||
         (order.status == order_status::reserved && !order.replaces);
}

// The other parts of a leg, and children, are refunded with a ticket that loses its place.
bool was_lost(order_view const& order, std::size_t index) {
  auto const is_refunded = [&](std::size_t i) { return (order.refunded & ~order.changed).has(i); };
  auto const& own = order.tickets[index];
  for (auto i = std::size_t{0}; is_refunded(index) && i < order.tickets.size(); ++i) {
    auto const& other = order.tickets[i];
    auto const is_own = other.document == own.document;
    auto const is_escort = own.type == passenger_type::child && other.type != own.type;
    if (other.leg == own.leg && is_refunded(i) &&
        ((is_own && order.routes[i].status.cancelled) ||
         ((is_own || is_escort) && other.place == ticket_place::none))) {
      return true;
    }
  }
  return false;
}

void add_issued_ticket(std::vector<issued_leg>& legs, order_view const& order, std::uint8_t index) {
  auto const& ticket = order.tickets[index];
  auto const& route = order.routes.at(index);
  auto const same = std::ranges::find_if(legs, [&](issued_leg const& each) {
    return each.order == &order && each.ticket().leg == ticket.leg;
  });
  if (same != legs.end()) {
    same->leg.tickets.push_back({order.order, index});
    same->leg.route = joined_route(same->leg.route, route);
    same->leg.to = ticket.to;
    return;
  }
  auto const is_lost = was_lost(order, index);
  legs.push_back(
      {.order = &order,
       .leg = {.tickets = {{order.order, index}},
               .route = route,
               .departure = ticket.departure,
               .from = ticket.from,
               .to = ticket.to,
               .place_class = ticket.place_class,
               .state = is_lost ? leg_state::lost : leg_state::valid,
               .is_checked_in = order.checked_in.has(index),
               .is_continuation = order.replaces && order.replaces->is_split && ticket.leg > 0},
       .is_current = is_lost || !order.refunded.has(index)});
  if (!is_lost && ticket.place == ticket_place::none) legs.back().leg.route.status.cancelled = true;
}

// An order that keeps its places has a ticket for each that it replaces, in the same order.
bool is_reissue_of(issued_leg const& fresh, ticket_id old) {
  auto const replaced = ticket_indices(fresh.order->replaces->tickets);
  auto const index = fresh.leg.tickets.front().index;
  return index < replaced.size() && replaced[index] == old.index;
}

// New legs take the position of the first leg that they replace. A reissued leg keeps its own,
// since one order can reissue the legs of several journeys.
void link_replacements(std::vector<issued_leg>& legs) {
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto const& change = legs[i].order->replaces;
    if (!change) continue;
    auto const given_back = change->parts();
    for (auto& old : legs) {
      auto const ticket = old.leg.tickets.front();
      if (has_ticket(given_back, ticket) || has_ticket(change->rebooks, ticket)) {
        old.is_current = false;
        if (change->keeps_places && !is_reissue_of(legs[i], ticket)) continue;
        if (std::exchange(legs[i].is_original, false)) old.replaced_by.push_back(i);
      }
    }
  }
}

using leg_chain = std::span<issued_leg const* const>;

// Where the chain must be split; 0 if it is one journey.
std::size_t journey_boundary(timetable const& schedule, leg_chain chain) {
  auto const wait_before = [&](std::size_t i) {
    return sold_gap(chain[i - 1]->leg, chain[i]->leg);
  };
  for (auto last = std::size_t{1}; last < chain.size(); ++last) {
    auto const& leg = chain[last]->leg;
    if (!continues_journey(schedule, chain[last - 1]->leg, leg)) return last;
    auto const is_local = is_same_place(schedule, leg.origin(), leg.destination());
    auto longest = last;
    for (auto i = last; i > 0; --i) {
      longest = wait_before(i) > wait_before(longest) ? i : longest;
      auto const visited = chain[i - 1]->leg.origin();
      if (is_local ? visited == leg.destination()
                   : is_same_place(schedule, visited, leg.destination())) {
        return longest;
      }
    }
  }
  return 0;
}

// What has become of the legs that were first bought.
party_journey current_journey(std::vector<issued_leg> const& all, leg_chain originals) {
  auto out = party_journey{};
  auto stack = std::vector<issued_leg const*>(originals.rbegin(), originals.rend());
  while (!stack.empty()) {
    auto const& each = *stack.back();
    stack.pop_back();
    if (each.is_current) {
      auto const& t = each.ticket();
      out.passengers.assign(1, {t.passenger, t.document, t.type, t.place == ticket_place::lap,
                                t.offer->passenger.code});
      out.legs.push_back(each.leg);
    }
    for (auto i = each.replaced_by.size(); i > 0; --i) {
      stack.push_back(&all[each.replaced_by[i - 1]]);
    }
  }
  return out;
}

void set_leg_states(travel_plan& plan, timetable const& schedule, sale_limits const& limits) {
  journey_leg const* feeder = nullptr;
  for (auto& journey : plan) {
    auto is_broken = false;
    for (auto& leg : journey.legs) {
      // Unrelated journeys may be changed past each other.
      auto const follows_feeder =
          feeder != nullptr && feeder->runs() &&
          (&leg != &journey.legs.front() || starts_where_ends(schedule, *feeder, leg) ||
           sold_gap(*feeder, leg) >= milliseconds{0});
      if (leg.state != leg_state::lost) {
        // A feed that cancels a train after the passenger has arrived frees no ticket.
        if (!leg.runs() && leg.route.fee_free) {
          leg.state = leg_state::not_running;
        } else if (follows_feeder && leg.runs() &&
                   misses_connection(schedule, limits, *feeder, leg)) {
          leg.state = leg_state::missed;
        } else if (is_broken) {
          leg.state = leg_state::unreachable;
        }
      }
      is_broken = is_broken || leg.state != leg_state::valid;
      feeder = &leg;
    }
  }
}

travel_plan plan_of_legs(std::vector<issued_leg>& legs, timetable const& schedule) {
  link_replacements(legs);
  auto originals = std::vector<issued_leg const*>{};
  for (auto const& each : legs) {
    if (each.is_original) originals.push_back(&each);
  }
  std::ranges::stable_sort(originals, {},
                           [](issued_leg const* each) { return each->leg.route.sold.from.at; });
  auto out = travel_plan{};
  for (auto rest = leg_chain{originals}; !rest.empty();) {
    auto const boundary = journey_boundary(schedule, rest);
    auto const size = boundary == 0 ? rest.size() : boundary;
    if (auto journey = current_journey(legs, rest.first(size)); !journey.legs.empty()) {
      out.push_back(std::move(journey));
    }
    rest = rest.subspan(size);
  }
  return out;
}

// Remedies are offered to a whole party, so its members must have the same rights.
bool is_shared_leg(journey_leg const& a, journey_leg const& b) {
  return a.departure == b.departure && a.origin() == b.origin() &&
         a.destination() == b.destination() && a.place_class == b.place_class &&
         a.state == b.state && a.route.fee_free == b.route.fee_free;
}

// A check-in ends a passenger's remedies, but not those of the others. An undisturbed party stays
// one.
bool has_same_remedies(party_journey const& a, party_journey const& b) {
  auto const is_used = [](journey_leg const& leg) {
    return leg.state != leg_state::lost && leg.is_checked_in;
  };
  auto const is_disturbed = [](journey_leg const& leg) {
    return leg.route.fee_free || leg.state != leg_state::valid;
  };
  return std::ranges::none_of(a.legs, is_disturbed) ||
         std::ranges::equal(a.legs, b.legs, {}, is_used, is_used);
}

}  // namespace

std::optional<std::size_t> party_journey::first_broken_leg() const {
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    if (legs[i].state != leg_state::valid) return i;
  }
  return std::nullopt;
}

bool party_journey::is_lost() const {
  return std::ranges::all_of(legs, [](auto const& leg) { return leg.state == leg_state::lost; });
}

party_journey::position party_journey::position_at(instant now) const {
  auto out = position{journey_progress::not_begun, 0};
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto const& leg = legs[i];
    auto const has_left = leg.state == leg_state::valid && expected_departure(leg.route) <= now;
    if (!has_left && !(leg.is_checked_in && leg.runs())) continue;
    if (now < expected_arrival(leg.route)) {
      out = {journey_progress::aboard, i};
    } else if (i + 1 < legs.size()) {
      out = {journey_progress::set_down, i + 1};
    } else {
      out = {journey_progress::arrived, i};
    }
  }
  return out;
}

ticket_route joined_route(ticket_route const& first, ticket_route const& last) {
  auto out = first;
  out.sold.to = last.sold.to;
  if (first.changed || last.changed) {
    out.changed = first.current();
    out.changed->to = last.current().to;
  }
  out.status.cancelled = first.status.cancelled || last.status.cancelled;
  out.status.arrival_delay = last.status.arrival_delay;
  out.status.arrival_platform = last.status.arrival_platform;
  out.fee_free = first.fee_free || last.fee_free;
  return out;
}

std::vector<travel_plan> travel_plans(std::span<order_view const> orders,
                                      timetable const& schedule,
                                      sale_limits const& limits) {
  auto by_passenger = std::vector<std::vector<issued_leg>>{};
  for (auto const& order : orders) {
    for (auto i = std::size_t{0}; has_issued_legs(order) && i < order.tickets.size(); ++i) {
      auto const own =
          std::ranges::find(by_passenger, order.tickets[i].document,
                            [](auto const& legs) { return legs[0].ticket().document; });
      add_issued_ticket(own == by_passenger.end() ? by_passenger.emplace_back() : *own, order,
                        static_cast<std::uint8_t>(i));
    }
  }
  auto out = std::vector<travel_plan>{};
  for (auto& legs : by_passenger) {
    if (auto plan = plan_of_legs(legs, schedule); !plan.empty()) {
      set_leg_states(plan, schedule, limits);
      out.push_back(std::move(plan));
    }
  }
  return out;
}

std::vector<party_journey> booking_journeys(std::span<order_view const> orders,
                                            timetable const& schedule,
                                            sale_limits const& limits) {
  auto out = std::vector<party_journey>{};
  for (auto& plan : travel_plans(orders, schedule, limits)) {
    for (auto& journey : plan) {
      auto const party = std::ranges::find_if(out, [&](party_journey const& each) {
        return std::ranges::equal(each.legs, journey.legs, is_shared_leg) &&
               has_same_remedies(each, journey) &&
               each.passengers.back().document != journey.passengers.front().document;
      });
      if (party == out.end()) {
        out.push_back(std::move(journey));
        continue;
      }
      party->passengers.push_back(journey.passengers.front());
      for (auto i = std::size_t{0}; i < journey.legs.size(); ++i) {
        std::ranges::copy(journey.legs[i].tickets, std::back_inserter(party->legs[i].tickets));
      }
    }
  }
  std::ranges::stable_sort(
      out, {}, [](party_journey const& each) { return each.legs[0].route.current().from.at; });
  return out;
}

}  // namespace chepiao
