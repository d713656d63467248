#include "sales/verify/seat_check.h"

#include <algorithm>
#include <string>

namespace chepiao {
namespace {

std::string seat_text(held_ticket const& t) {
  return "departure " + to_text(t.departure) + " class " +
         std::to_string(std::to_underlying(t.place_class)) + " seat " +
         std::to_string(std::to_underlying(t.seat)) + " stops " +
         std::to_string(std::to_underlying(t.from)) + "-" +
         std::to_string(std::to_underlying(t.to));
}

}  // namespace

void seat_check::open(departure_opened const& e, findings& out) {
  auto const name = "departure " + to_text(e.departure);
  auto const last = static_cast<std::uint16_t>(e.stops > 0 ? e.stops - 1 : 0);
  auto fresh = opened{.stops = e.stops,
                      .closes_at = e.closes_at,
                      .runs_to = stop_index{last},
                      .classes = {},
                      .standing = {},
                      .seatless = {},
                      .uses = {}};
  out.demand(e.stops >= 2, "departure_without_segments", name);
  for (auto const& c : e.classes) {
    out.demand(fresh.classes.emplace(c.place_class, c).second, "class_opened_twice", name);
  }
  auto& there = departures_[e.departure];
  out.demand(!there.closed, "departure_opened_after_its_end", name);
  if (!there.uses.empty() || !there.seatless.empty()) {
    out.add("departure_opened_twice", name + ", which has live tickets");
    return;
  }
  if (there.stops == fresh.stops) {
    fresh.runs_from = there.runs_from;
    fresh.runs_to = there.runs_to;
  }
  there = std::move(fresh);
}

void seat_check::run_only(departure_id id, stop_index from, stop_index to, findings& out) {
  auto const name = "departure " + to_text(id);
  auto const found = departures_.find(id);
  if (found == departures_.end() || found->second.closed) {
    out.add("departure_not_open", name);
    return;
  }
  auto& there = found->second;
  out.demand(there.runs_from <= from && from <= to && to <= there.runs_to,
             "departure_runs_further_again", name);
  there.runs_from = from;
  there.runs_to = to;
}

void seat_check::cancel(departure_cancelled const& e, findings& out) {
  auto const found = departures_.find(e.departure);
  auto const nowhere = found == departures_.end() ? stop_index{} : found->second.runs_from;
  run_only(e.departure, nowhere, nowhere, out);
}

void seat_check::restock(departure_restocked const& e, findings& out) {
  auto const name = "departure " + to_text(e.departure);
  auto const found = departures_.find(e.departure);
  if (found == departures_.end() || found->second.closed) {
    out.add("departure_not_open", name);
    return;
  }
  auto& there = found->second;
  there.classes.clear();
  for (auto const& c : e.classes) {
    out.demand(there.classes.emplace(c.place_class, c).second, "class_opened_twice", name);
  }
  auto const room_in = [&](place_class_id id) {
    auto const of_class = there.classes.find(id);
    return of_class == there.classes.end() ? departure_opened::class_stock{} : of_class->second;
  };
  for (auto const& [place, uses] : there.uses) {
    out.demand(uses.empty() || std::to_underlying(place.second) < room_in(place.first).seats,
               "seat_out_of_bounds", name);
  }
  for (auto const& [place_class, standing] : there.standing) {
    auto const most = room_in(place_class).standing;
    out.demand(std::ranges::all_of(standing, [&](auto people) { return people <= most; }),
               "too_many_stand", name);
  }
}

void seat_check::served(disruption_served const& e, findings& out) {
  auto const name = "departure " + to_text(e.departure);
  auto const found = departures_.find(e.departure);
  if (found == departures_.end()) {
    out.add("departure_not_open", name);
    return;
  }
  auto const& there = found->second;
  auto const beyond = [&](auto const& t) {
    return t.from < there.runs_from || there.runs_to < t.to;
  };
  for (auto const& [seat, uses] : there.uses) {
    for (auto const& one : uses) {
      out.demand(there.closed || !beyond(one), "passenger_left_behind", to_text(one.by));
    }
  }
  for (auto const& [id, ticket] : there.seatless) {
    out.demand(there.closed || (!beyond(ticket) && ticket.place != ticket_place::none),
               "passenger_left_behind", to_text(id));
  }
}

void seat_check::close(departure_closed const& e, instant at, findings& out) {
  auto const found = departures_.find(e.departure);
  auto const name = "departure " + to_text(e.departure);
  if (found == departures_.end() || found->second.closed) {
    out.add("departure_not_open", name);
    return;
  }
  out.demand(found->second.closes_at != instant{} && at >= found->second.closes_at,
             "departure_closed_early", name);
  found->second.closed = true;
}

bool seat_check::is_closed(departure_id id) const {
  auto const found = departures_.find(id);
  return found != departures_.end() && found->second.closed;
}

seat_check::opened* seat_check::fitting(held_ticket const& t, ticket_id id, findings& out) {
  auto const departure = departures_.find(t.departure);
  if (departure == departures_.end()) {
    out.add("departure_not_opened", to_text(id) + ": " + seat_text(t));
    return nullptr;
  }
  auto& there = departure->second;
  auto const found = there.classes.find(t.place_class);
  auto const fits =
      (found != there.classes.end() || t.place == ticket_place::none) && t.from < t.to &&
      std::to_underlying(t.to) < there.stops &&
      (t.place != ticket_place::seat || std::to_underlying(t.seat) < found->second.seats);
  if (!fits) {
    out.add("seat_out_of_bounds", to_text(id) + ": " + seat_text(t));
    return nullptr;
  }
  return &there;
}

void seat_check::take(held_ticket const& t, ticket_id id, findings& out) {
  if (auto* const there = fitting(t, id, out)) {
    out.demand(there->runs_from <= t.from && t.to <= there->runs_to, "sold_where_it_does_not_run",
               to_text(id) + ": " + seat_text(t));
    put(*there, t, id, out);
  }
}

void seat_check::reseat(held_ticket const& t, ticket_id id, findings& out) {
  if (auto* const there = fitting(t, id, out)) {
    put(*there, t, id, out);
  }
}

void seat_check::put(opened& there, held_ticket const& t, ticket_id id, findings& out) {
  out.demand(!there.closed, "sold_after_its_end", to_text(id) + ": " + seat_text(t));
  ++taken_;
  if (t.place != ticket_place::seat) {
    stand(there, t, id, out);
    return;
  }
  auto& uses = there.uses[{t.place_class, t.seat}];
  for (auto const& other : uses) {
    if (other.from < t.to && t.from < other.to) {
      out.add("seat_sold_twice", to_text(id) + " and " + to_text(other.by) + ": " + seat_text(t));
    }
  }
  uses.push_back({.from = t.from, .to = t.to, .by = id});
}

// A small child on a lap takes no place; who stands takes one of those that the class has.
void seat_check::stand(opened& there, held_ticket const& t, ticket_id id, findings& out) {
  there.seatless.emplace(id, t);
  if (t.place != ticket_place::standing) {
    return;
  }
  auto& standing = there.standing[t.place_class];
  standing.resize(there.stops);
  for (auto at = std::to_underlying(t.from); at < std::to_underlying(t.to); ++at) {
    ++standing[at];
    out.demand(standing[at] <= there.classes[t.place_class].standing, "too_many_stand",
               to_text(id) + ": " + seat_text(t));
  }
}

bool seat_check::leave(opened& there, held_ticket const& t, ticket_id id) {
  if (there.seatless.erase(id) == 0) {
    return false;
  }
  if (t.place == ticket_place::standing) {
    for (auto at = std::to_underlying(t.from); at < std::to_underlying(t.to); ++at) {
      --there.standing[t.place_class][at];
    }
  }
  return true;
}

void seat_check::give(held_ticket const& t, ticket_id id, findings& out) {
  auto const departure = departures_.find(t.departure);
  if (departure == departures_.end()) {
    return;
  }
  if (t.place != ticket_place::seat) {
    if (leave(departure->second, t, id)) {
      --taken_;
    } else {
      out.add("seat_given_back_twice", to_text(id) + ": " + seat_text(t));
    }
    return;
  }
  auto& all = departure->second.uses;
  auto const seat = all.find({t.place_class, t.seat});
  auto const given =
      seat == all.end() ? 0 : std::erase_if(seat->second, [&](use const& u) { return u.by == id; });
  if (given == 0) {
    out.add("seat_given_back_twice", to_text(id) + ": " + seat_text(t));
    return;
  }
  taken_ -= given;
  if (seat->second.empty()) {
    all.erase(seat);
  }
}

}  // namespace chepiao
