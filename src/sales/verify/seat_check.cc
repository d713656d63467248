#include "sales/verify/seat_check.h"

#include <algorithm>
#include <string>

#include "sales/verify/retention.h"

namespace chepiao {
namespace {

std::string seat_text(held_ticket const& t) {
  return "departure " + to_text(t.departure) + " class " +
         std::to_string(std::to_underlying(t.place_class)) + " seat " +
         std::to_string(std::to_underlying(t.seat)) + " stops " +
         std::to_string(std::to_underlying(t.from)) + "-" +
         std::to_string(std::to_underlying(t.to));
}

bool is_in_use(seat_uses const& uses, auto const& wanted) {
  return !uses.overlapping(wanted).empty();
}

auto describer_of(held_ticket const& t, ticket_id id) {
  return [&t, id] { return to_text(id) + ": " + seat_text(t); };
}

}  // namespace

seat_check::opened* seat_check::find_open(departure_id id, findings& out) {
  auto const found = departures_.find(id);
  if (found == departures_.end() || found->second.closed) {
    out.add("departure_not_open", "departure " + to_text(id));
    return nullptr;
  }
  return &found->second;
}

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
  if (e.route) {
    set_route(fresh, *e.route);
    out.demand(fresh.stations.size() == e.stops, "route_malformed", name);
  }
  auto const had_closed = is_closed(e.departure);
  auto const [entry, is_new] = departures_.try_emplace(e.departure);
  auto& there = entry->second;
  auto const closes_at_before = is_new ? forgotten_.last_closes_at : there.closes_at;
  // A catalog version can move a train that has run to a later hour.
  out.demand(!had_closed || (e.route && e.closes_at > closes_at_before),
             "departure_opened_after_its_end", name);
  if (!there.uses.empty() || !there.seatless.empty()) {
    out.add("departure_opened_twice", name + ", which has live tickets");
    return;
  }
  if (there.stops == fresh.stops && !there.closed) {
    fresh.runs_from = there.runs_from;
    fresh.runs_to = there.runs_to;
    fresh.withdrawn = there.withdrawn;
  }
  there = std::move(fresh);
}

void seat_check::run_only(departure_id id, stop_index from, stop_index to, findings& out) {
  if (auto* const there = find_open(id, out)) {
    out.demand(there->runs_from <= from && from <= to && to <= there->runs_to,
               "departure_runs_further_again", "departure " + to_text(id));
    there->runs_from = from;
    there->runs_to = to;
  }
}

void seat_check::cancel(departure_cancelled const& e, findings& out) {
  if (auto* const there = find_open(e.departure, out)) {
    // A version cannot make the operator's cancellation its own, and then undo it.
    there->withdrawn = e.withdrawn && (there->withdrawn || there->runs_from != there->runs_to);
    there->runs_to = there->runs_from;
  }
}

void seat_check::describe(departure_described const& e) {
  auto const found = departures_.find(e.departure);
  if (found != departures_.end() && found->second.stations.empty() &&
      found->second.stops == e.route.run.stops.size()) {
    set_route(found->second, e.route);
  }
}

void seat_check::set_route(opened& there, dated_itinerary const& route) {
  there.stations.reserve(route.run.stops.size());
  there.departs_at.reserve(route.run.stops.size());
  for (auto const& stop : route.run.stops) {
    there.stations.push_back(stop.station.id);
    there.departs_at.push_back(route.day_start + seconds{stop.departs_s});
  }
}

bool seat_check::is_ahead(held_ticket const& t, instant now) const {
  auto const found = departures_.find(t.departure);
  auto const stop = std::size_t{std::to_underlying(t.from)};
  return found == departures_.end() || stop >= found->second.departs_at.size() ||
         now < found->second.departs_at[stop];
}

bool seat_check::keeps_stations(held_ticket const& t,
                                departure_revised::ticket_update const& update,
                                itinerary const& new_route) const {
  auto const found = departures_.find(t.departure);
  if (found == departures_.end() || found->second.stations.empty()) {
    return true;
  }
  auto const& old_route = found->second.stations;
  auto const same = [&](stop_index old_stop, stop_index new_stop) {
    auto const was = std::size_t{std::to_underlying(old_stop)};
    auto const is = std::size_t{std::to_underlying(new_stop)};
    return was < old_route.size() && is < new_route.stops.size() &&
           old_route[was] == new_route.stops[is].station.id;
  };
  return same(t.from, update.from) && same(t.to, update.to);
}

void seat_check::revise(departure_revised const& e, findings& out) {
  auto const* const old = find_open(e.departure, out);
  if (old == nullptr) {
    return;
  }
  auto const name = "departure " + to_text(e.departure);
  out.demand(old->uses.empty() && old->seatless.empty(), "ticket_not_revised", name);
  out.demand(old->runs_from != old->runs_to || old->withdrawn || e.runs_from == e.runs_to,
             "departure_runs_further_again", name);
  // A train keeps its times when its days are counted anew, and so gets another service id.
  out.demand(e.successor.day == e.departure.day || e.successor.service != e.departure.service,
             "successor_on_another_day", name);
  auto const stays_withdrawn = old->withdrawn && e.runs_from == e.runs_to;
  departures_.erase(e.departure);
  if (forgotten_.may_include(e.departure)) {
    // However old its day is, it is still open and must not be taken for a forgotten one.
    departures_.try_emplace(e.successor);
  }
  open({.departure = e.successor,
        .stops = static_cast<std::uint16_t>(e.route.run.stops.size()),
        .layout = e.layout,
        .classes = e.classes,
        .closes_at = e.closes_at,
        .route = e.route},
       out);
  auto& there = departures_.at(e.successor);
  out.demand(e.runs_from <= e.runs_to && std::to_underlying(e.runs_to) < there.stops,
             "route_malformed", name);
  there.runs_from = e.runs_from;
  there.runs_to = e.runs_to;
  there.withdrawn = stays_withdrawn;
  set_status(there, e.successor, e.status, out);
  set_blocks(there, e.successor, e.blocks, out);
}

void seat_check::set_status(departure_status_set const& e, findings& out) {
  if (auto* const there = find_open(e.departure, out)) {
    set_status(*there, e.departure, e.status, out);
  }
}

void seat_check::set_status(opened& there,
                            departure_id id,
                            departure_status const& status,
                            findings& out) {
  auto const is_delay = [](std::int32_t s) {
    return -departure_status::kEarlyMax <= seconds{s} && seconds{s} <= departure_status::kDelayMax;
  };
  out.demand(
      status.delays_s.size() <= there.stops && status.platforms.size() <= there.stops &&
          std::ranges::all_of(status.delays_s, is_delay) &&
          status.arrival_delays_s.size() <= there.stops &&
          std::ranges::all_of(status.arrival_delays_s, is_delay) &&
          std::ranges::is_sorted(status.skipped) &&
          (status.skipped.empty() || std::to_underlying(status.skipped.back()) < there.stops),
      "status_malformed", "departure " + to_text(id));
  there.sales_closed = status.sales_closed || status.skips_all(there.stops);
}

void seat_check::block(seats_blocked const& e, findings& out) {
  if (auto* const there = find_open(e.departure, out)) {
    set_blocks(*there, e.departure, e.blocks, out);
  }
}

void seat_check::set_blocks(opened& there,
                            departure_id id,
                            std::vector<seat_block> const& blocks,
                            findings& out) {
  there.blocks = {};
  for (auto const& b : blocks) {
    auto const name = "departure " + to_text(id) + " coach " + b.coach + " seat " + b.label;
    auto const of_class = there.classes.find(b.place_class);
    out.demand(of_class != there.classes.end() &&
                   std::to_underlying(b.seat) < of_class->second.seats && b.from < b.to &&
                   std::to_underlying(b.to) < there.stops,
               "seat_out_of_bounds", name);
    out.demand(!is_in_use(there.uses, b), "blocked_seat_sold", name);
    out.demand(!is_in_use(there.blocks, b), "seat_blocked_twice", name);
    there.blocks.add(b, {});
  }
}

void seat_check::restock(departure_restocked const& e, findings& out) {
  auto const name = "departure " + to_text(e.departure);
  auto* const found = find_open(e.departure, out);
  if (found == nullptr) {
    return;
  }
  auto& there = *found;
  there.classes.clear();
  for (auto const& c : e.classes) {
    out.demand(there.classes.emplace(c.place_class, c).second, "class_opened_twice", name);
  }
  auto const room_in = [&](place_class_id id) {
    auto const of_class = there.classes.find(id);
    return of_class == there.classes.end() ? departure_opened::class_stock{} : of_class->second;
  };
  for (auto const& one : there.uses.all()) {
    out.demand(std::to_underlying(one.seat) < room_in(one.place_class).seats, "seat_out_of_bounds",
               name);
  }
  for (auto const& [place_class, standing] : there.standing) {
    auto const most = room_in(place_class).standing;
    out.demand(std::ranges::all_of(standing, [&](auto people) { return people <= most; }),
               "too_many_stand", name);
  }
  set_blocks(there, e.departure, e.blocks, out);
}

void seat_check::served(disruption_served const& e,
                        compensation_check const& compensated,
                        findings& out) {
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
  auto const may_stay = [&](ticket_id id) { return kept_.contains(id) || compensated.has(id); };
  for (auto const& one : there.uses.all()) {
    out.demand(there.closed || !beyond(one) || may_stay(one.by()), "passenger_left_behind",
               to_text(one.by()));
  }
  for (auto const& [id, ticket] : there.seatless) {
    out.demand(there.closed || may_stay(id) ||
                   (!beyond(ticket) && ticket.place != ticket_place::none),
               "passenger_left_behind", to_text(id));
  }
}

void seat_check::close(departure_closed const& e, instant at, findings& out) {
  if (auto* const there = find_open(e.departure, out)) {
    out.demand(there->closes_at != instant{} && at >= there->closes_at, "departure_closed_early",
               "departure " + to_text(e.departure));
    auto const demand_gone = [&](ticket_id id) {
      out.demand(!kept_.contains(id), "kept_ticket_not_refunded", to_text(id));
    };
    for (auto const& one : there->uses.all()) demand_gone(one.by());
    for (auto const& [id, ticket] : there->seatless) demand_gone(id);
    there->closed = true;
    there->closed_at = at;
  }
}

bool seat_check::is_closed(departure_id id) const {
  auto const found = departures_.find(id);
  return found != departures_.end() ? found->second.closed : forgotten_.may_include(id);
}

void seat_check::sweep(instant now) {
  forgotten_.count += std::erase_if(departures_, [&](auto const& entry) {
    auto const& [id, there] = entry;
    if (!there.closed || there.closed_at > now - kClosedDepartureRetention || !there.uses.empty() ||
        !there.seatless.empty()) {
      return false;
    }
    forgotten_.last_day = std::max(forgotten_.last_day.value_or(id.day), id.day);
    forgotten_.last_closes_at = std::max(forgotten_.last_closes_at, there.closes_at);
    return true;
  });
}

bool seat_check::carries(held_ticket const& t) const {
  auto const found = departures_.find(t.departure);
  return found != departures_.end() && t.place != ticket_place::none &&
         found->second.runs_from <= t.from && t.to <= found->second.runs_to;
}

seat_check::opened* seat_check::fitting(held_ticket const& t, ticket_id id, findings& out) {
  auto const departure = departures_.find(t.departure);
  if (departure == departures_.end()) {
    out.add("departure_not_opened", to_text(id) + ": " + seat_text(t));
    return nullptr;
  }
  auto& there = departure->second;
  auto const found = there.classes.find(t.place_class);
  // A ticket without a place may have the stops of an earlier route. A child stays on its lap
  // ticket when the class goes, until the party is moved.
  auto const fits =
      t.place == ticket_place::none || t.place == ticket_place::vacated ||
      ((found != there.classes.end() || t.place == ticket_place::lap) && t.from < t.to &&
       std::to_underlying(t.to) < there.stops &&
       (t.place != ticket_place::seat || std::to_underlying(t.seat) < found->second.seats));
  if (!fits) {
    out.add("seat_out_of_bounds", to_text(id) + ": " + seat_text(t));
    return nullptr;
  }
  return &there;
}

void seat_check::take(held_ticket const& t, ticket_id id, findings& out) {
  if (auto* const there = fitting(t, id, out)) {
    out.demand(there->runs_from <= t.from && t.to <= there->runs_to, "sold_where_it_does_not_run",
               describer_of(t, id));
    auto const name = [&] { return to_text(id); };
    out.demand(there->classes.contains(t.place_class), "seat_out_of_bounds", name);
    out.demand(!there->sales_closed, "sold_while_sales_closed", name);

    put(*there, t, id, out);
  }
}

void seat_check::reseat(held_ticket const& t, ticket_id id, findings& out) {
  if (auto* const there = fitting(t, id, out)) {
    put(*there, t, id, out);
  }
}

void seat_check::put(opened& there, held_ticket const& t, ticket_id id, findings& out) {
  out.demand(!there.closed, "sold_after_its_end", describer_of(t, id));
  ++taken_;
  if (t.place != ticket_place::seat) {
    stand(there, t, id, out);
    return;
  }
  if (is_in_use(there.blocks, t)) {
    out.add("blocked_seat_sold", to_text(id) + ": " + seat_text(t));
  }
  for (auto const other : there.uses.overlapping(t)) {
    out.add("seat_sold_twice", to_text(id) + " and " + to_text(other) + ": " + seat_text(t));
  }
  there.uses.add(t, id);
}

// A small child on a lap takes no place; who stands takes one of those that the class has.
void seat_check::stand(opened& there, held_ticket const& t, ticket_id id, findings& out) {
  there.seatless.emplace(id, seatless_ticket{.from = t.from, .to = t.to, .place = t.place});
  if (t.place != ticket_place::standing) {
    return;
  }
  auto& standing = there.standing[t.place_class];
  standing.resize(there.stops);
  for (auto at = std::to_underlying(t.from); at < std::to_underlying(t.to); ++at) {
    ++standing[at];
    out.demand(standing[at] <= there.classes[t.place_class].standing, "too_many_stand",
               describer_of(t, id));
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
  auto const given = departure->second.uses.remove(t.place_class, t.seat, id);
  if (given == 0) {
    out.add("seat_given_back_twice", to_text(id) + ": " + seat_text(t));
    return;
  }
  taken_ -= given;
}

}  // namespace chepiao
