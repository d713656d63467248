#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "sim/demand.h"
#include "sim/model.h"

// Places on a leg, as the model sees them.

namespace chepiao::sim {

std::uint16_t model::standing(departure_id id,
                              place_class_id place_class,
                              std::uint16_t from,
                              std::uint16_t to) const {
  auto const known = standing_caps_.find({id, place_class});
  auto const percent = std::min<int>(railway::kStandingPercent, limits_.standing_percent_max);
  auto const cap = known != standing_caps_.end()      ? int{known->second}
                   : place_class == place_class_id{0} ? grid_.seats(id, place_class) * percent / 100
                                                      : 0;
  return grid_.standing(id, place_class, from, to, static_cast<std::uint16_t>(cap));
}

std::optional<refusal_id> model::named_refusal(leg_request const& leg, std::size_t people) const {
  auto const from = std::to_underlying(leg.from);
  auto const to = std::to_underlying(leg.to);
  if (leg.seats.size() != people) {
    return refusal_code::invalid_field;
  }
  auto const seats = grid_.seats(leg.departure, leg.place_class);
  auto named = std::set<std::uint16_t>{};
  for (auto const& name : leg.seats) {
    auto seat = std::uint16_t{0};
    while (seat < seats && railway::label(seat) != name.label) {
      ++seat;
    }
    if (seat == seats) {
      return refusal_code::unknown_seat;
    }
    if (!named.insert(seat).second ||
        !grid_.is_free(leg.departure, leg.place_class, seat, from, to)) {
      return refusal_code::seat_taken;
    }
  }
  return {};
}

std::optional<refusal_id> model::places_refusal(leg_request const& leg,
                                                std::size_t people,
                                                seat_asker who) const {
  auto const from = std::to_underlying(leg.from);
  auto const to = std::to_underlying(leg.to);
  auto const seats = admitted(leg, who);
  if (!leg.seats.empty()) {
    auto const refused = named_refusal(leg, people);
    return refused || seats >= people ? refused : std::optional{refusal_code::not_admitted};
  }
  auto const stand = standing(leg.departure, leg.place_class, from, to);
  if (leg.standing == standing_choice::only) {
    return stand >= people ? std::nullopt : std::optional{refusal_code::sold_out};
  }
  if (grid_.free(leg.departure, leg.place_class, from, to) >= people) {
    return seats >= people ? std::nullopt : std::optional{refusal_code::not_admitted};
  }
  auto const parts = fewest_parts(leg, people);
  if (parts > 0 && parts <= leg.relay_parts_max) {
    auto const cuts = cuts_of(leg, people);
    return std::ranges::all_of(cuts, [&](auto const& one) { return admitted(one, who) >= people; })
               ? std::nullopt
               : std::optional{refusal_code::not_admitted};
  }
  auto const mixed = leg.standing == standing_choice::if_no_seat && seats + stand >= int(people);
  return mixed ? std::nullopt : std::optional{refusal_code::sold_out};
}

// Each part as long as can be.
std::vector<leg_request> model::cuts_of(leg_request const& leg, std::size_t people) const {
  auto out = std::vector<leg_request>{};
  auto part = leg;
  while (part.from != leg.to) {
    auto end = std::to_underlying(leg.to);
    while (grid_.free(leg.departure, leg.place_class, std::to_underlying(part.from), end) <
           people) {
      --end;
    }
    part.to = stop_index{end};
    out.push_back(part);
    part.from = part.to;
  }
  return out;
}

// On each segment as many stay free as are kept there for others.
std::uint16_t model::admitted(leg_request const& leg, seat_asker who) const {
  auto const from = std::to_underlying(leg.from);
  auto const to = std::to_underlying(leg.to);
  auto out = int{grid_.free(leg.departure, leg.place_class, from, to)};
  auto const left = railway_->departs(leg.departure, 0) - who.now;
  for (auto at = from; at < to; ++at) {
    auto const kept =
        seats_kept(quotas_, leg.departure, leg.place_class,
                   grid_.seats(leg.departure, leg.place_class), at, from, to, who.channel, left);
    if (kept > 0) {
      auto const end = static_cast<std::uint16_t>(at + 1);
      out = std::min(out, grid_.free(leg.departure, leg.place_class, at, end) - kept);
    }
  }
  return static_cast<std::uint16_t>(std::max(out, 0));
}

// From the journal alone: nothing is sold beyond what the rule of that moment admits.
void model::demand_admitted(order_reserved const& e, instant at) const {
  auto sold = std::map<std::tuple<departure_id, place_class_id, stop_index, stop_index>, int>{};
  for (auto const& t : e.tickets) {
    if (t.place == ticket_place::seat) {
      ++sold[{t.departure, t.place_class, t.from, t.to}];
    }
  }
  for (auto const& [where, people] : sold) {
    auto const& [departure, place_class, from, to] = where;
    auto const leg = leg_request{
        .departure = departure, .from = from, .to = to, .place_class = place_class, .seats = {}};
    auto most = admitted(leg, {changing_at_.value_or(e.channel), at});
    if (e.replaces && !changing_at_) {
      most = std::max({most, admitted(leg, {sales_channel::counter, at}),
                       admitted(leg, {sales_channel::agency, at})});
    }
    demand(people <= most, "{} seats of {} were sold that are kept", people, departure);
  }
}

// Of all ways to cut it, by trying every last cut; 0: there is none.
std::size_t model::fewest_parts(leg_request const& leg, std::size_t people) const {
  constexpr auto kNone = std::size_t{1000};
  auto const from = std::to_underlying(leg.from);
  auto const to = std::to_underlying(leg.to);
  auto fewest = std::vector<std::size_t>(to + std::size_t{1}, kNone);
  fewest[from] = 0;
  for (auto at = static_cast<std::uint16_t>(from + 1); at <= to; ++at) {
    for (auto cut = from; cut < at; ++cut) {
      if (grid_.free(leg.departure, leg.place_class, cut, at) >= people) {
        fewest[at] = std::min(fewest[at], fewest[cut] + 1);
      }
    }
  }
  return fewest[to] >= kNone ? 0 : fewest[to];
}

void model::demand_places(hold_seats const& asked, record const& r) const {
  auto const* const made = std::get_if<order_reserved>(&r.events.back());
  if (made == nullptr) {
    return;
  }
  auto const people = people_with_places(asked);
  for (auto leg = std::size_t{0}; leg < asked.legs.size(); ++leg) {
    auto of_leg = std::vector<held_ticket>{};
    auto laps = std::size_t{0};
    for (auto const& t : made->tickets) {
      if (t.leg == leg) {
        laps += t.place == ticket_place::lap ? 1 : 0;
        if (t.place != ticket_place::lap) {
          of_leg.push_back(t);
        }
      }
    }
    demand(laps == asked.passengers.size() - people, "{} children travel on laps", laps);
    demand_leg_places(asked.legs[leg], people, {asked.channel, r.at}, of_leg);
  }
}

void model::demand_leg_places(leg_request const& leg,
                              std::size_t people,
                              seat_asker who,
                              std::vector<held_ticket> const& tickets) const {
  auto const stand = static_cast<std::size_t>(std::ranges::count(
      tickets, ticket_place::standing, [](held_ticket const& t) { return t.place; }));
  auto const free = grid_.free(leg.departure, leg.place_class, std::to_underlying(leg.from),
                               std::to_underlying(leg.to));
  if (leg.standing == standing_choice::only && leg.seats.empty()) {
    demand(stand == people && tickets.size() == people, "a seat for who wants to stand");
    return;
  }
  if (free >= people) {
    demand(stand == 0 && tickets.size() == people, "somebody stands beside free seats");
    return;
  }
  auto const parts = fewest_parts(leg, people);
  if (parts > 0 && parts <= leg.relay_parts_max) {
    demand(stand == 0 && tickets.size() == parts * people, "seats are changed too often");
    return;
  }
  auto const seats = std::min<std::size_t>(admitted(leg, who), people);
  demand(tickets.size() == people && stand == people - seats, "{} of {} stand, {} seats are free",
         stand, people, free);
}

void model::demand_parts_go_together(order_view const& o,
                                     std::vector<std::uint8_t> const& going) const {
  for (auto const i : going) {
    demand(i < o.tickets.size(), "a refund of a ticket that is not there");
    for (auto j = std::size_t{0}; j < o.tickets.size(); ++j) {
      auto const linked =
          o.tickets[j].leg == o.tickets[i].leg && o.tickets[j].document == o.tickets[i].document;
      demand(!linked || std::ranges::count(going, static_cast<std::uint8_t>(j)) == 1,
             "a part of a journey goes alone");
    }
  }
}

}  // namespace chepiao::sim
