#include "sales/booking/catalog_changes/new_course.h"

#include <algorithm>
#include <utility>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/position.h"
#include "sales/booking/after_sale/linked_tickets.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {
namespace {

std::vector<departure_opened::class_stock> classes_in(departure_stock const& stock) {
  auto out = std::vector<departure_opened::class_stock>{};
  out.reserve(stock.classes());
  for (auto i = std::size_t{0}; i < stock.classes(); ++i) {
    out.push_back({stock.class_at(i), stock.seats_in(i), stock.standing_cap(i)});
  }
  return out;
}

// The book knows the coaches only by the layout's hash, which covers the stations too.
std::optional<std::uint32_t> formation_with_same_seats(timetable const& schedule,
                                                       departure_row const& row,
                                                       std::uint32_t likely) {
  auto recorded = service{};
  for (auto const& stop : row.route.run->stops) {
    recorded.calls.push_back({.at = stop.station.id});
  }
  if (schedule.layout_hash(recorded, likely) == row.layout) {
    return likely;
  }
  for (auto i = std::uint32_t{0}; i < schedule.formations.size(); ++i) {
    if (schedule.layout_hash(recorded, i) == row.layout) {
      return i;
    }
  }
  return std::nullopt;
}

stretch part_run(departure_row const& row, stop_map const& stops) {
  if (row.withdrawn) {
    return stops.narrowed({row.runs_from, row.withdrawn_to});
  }
  return row.is_cancelled() ? stretch{} : stops.narrowed({row.runs_from, row.runs_to});
}

new_course timetable_course(selling_rules const& rules, departure_row const& row, departure_id id) {
  auto const& schedule = rules.schedule;
  auto const& train = *schedule.find(id.service);
  auto const named = formation_run(schedule, train, &row);
  auto const coaches = named.value_or(train.formation);
  auto const old_coaches = formation_with_same_seats(schedule, row, coaches);
  auto const has_other_coaches = old_coaches != coaches;
  auto stops = stop_map{*row.route.run, train, day_start_shift_s(schedule, train, id.day, row)};
  auto const runs = part_run(row, stops);
  return {.id = id,
          .route = itinerary_of(schedule, train, id.day),
          .stops = std::move(stops),
          .layout = schedule.layout_hash(train, coaches),
          .classes = has_other_coaches ? stock_of(rules, schedule.formations[coaches])
                                       : classes_in(*row.stock),
          .closes_at = schedule.arrives_at(train, id.day, stop_index{train.segments()}) +
                       rules.limits.close_after,
          .formation = named ? row.stock->formation() : std::string{},
          .runs = runs,
          .coaches = coaches,
          .has_other_coaches = has_other_coaches,
          .old_coaches = old_coaches};
}

new_course recorded_course(departure_row const& row, departure_id successor) {
  return {.id = successor,
          .route = {.day_start = row.route.day_start, .run = *row.route.run},
          .stops = stop_map{row.stops},
          .layout = row.layout,
          .classes = classes_in(*row.stock),
          .closes_at = row.closes_at,
          .formation = row.stock->formation(),
          .runs = {row.runs_from, row.runs_to},
          .days_after_route = successor.day - row.id.day};
}

// The departures and arrivals that were scheduled up to now.
std::vector<std::pair<station_id, instant>> past_calls(itinerary const& run,
                                                       instant day_start,
                                                       instant now) {
  auto out = std::vector<std::pair<station_id, instant>>{};
  for (auto const& stop : run.stops) {
    if (&stop != &run.stops.front() && day_start + seconds{stop.arrives_s} <= now) {
      out.emplace_back(stop.station.id, day_start + seconds{stop.arrives_s});
    }
    if (day_start + seconds{stop.departs_s} <= now) {
      out.emplace_back(stop.station.id, day_start + seconds{stop.departs_s});
    }
  }
  return out;
}

bool strands_somebody_on_board(book const& b,
                               departure_row const& row,
                               new_course const& course,
                               instant now) {
  return std::ranges::any_of(b.live_tickets_on(row), [&](book::ticket_ref ticket) {
    auto const& o = b.order(ticket.order);
    auto const& t = b.ticket(o, ticket.index);
    if (t.place == ticket_place::none || course.follow(*row.route.run, {t.from, t.to})) {
      return false;
    }
    auto has_boarded = false;
    visit_tickets(with_linked(b, o, ticket_bit(ticket.index)), [&](std::uint8_t index) {
      auto const& part = b.ticket(o, index);
      has_boarded = has_boarded ||
                    (position(part.from) < row.stops && recorded_departure(row, part.from) <= now);
    });
    return has_boarded;
  });
}

bool rewrites_the_past(book const& b,
                       departure_row const& row,
                       new_course const& course,
                       instant now) {
  auto const past = past_calls(*row.route.run, row.route.day_start, now);
  if (past != past_calls(course.route.run, course.route.day_start, now)) {
    return true;
  }
  return !past.empty() &&
         (course.has_other_coaches || course.route.run.numbers != row.route.run->numbers ||
          strands_somebody_on_board(b, row, course, now));
}

}  // namespace

std::optional<stretch> new_course::follow(itinerary const& recorded, stretch ride) const {
  auto const from = stops[ride.from];
  auto const to = stops[ride.to];
  if (!from || !to) {
    return std::nullopt;
  }
  // Passengers who change seats on the way may do so where nobody gets on or off.
  auto const boards =
      route.run.stops[position(*from)].boards || !recorded.stops[position(ride.from)].boards;
  auto const alights =
      route.run.stops[position(*to)].alights || !recorded.stops[position(ride.to)].alights;
  return boards && alights ? std::optional{stretch{*from, *to}} : std::nullopt;
}

std::uint8_t new_course::boards_after(stop_index from) const {
  auto const days = route.run.stops[position(from)].departs_s / kDayLengthS;
  return static_cast<std::uint8_t>(std::max(days - days_after_route, 0));
}

std::optional<new_course> course_under(book const& b,
                                       selling_rules const& rules,
                                       departure_row const& row,
                                       departure_id run_by,
                                       instant now) {
  auto const& train = *rules.schedule.find(run_by.service);
  auto const is_over = has_finished(row, now);
  if (row.is_cancelled()) {
    // A cancelled day stays cancelled, also when the train is moved to a later hour.
    auto const arrives = rules.schedule.arrives_at(train, run_by.day, stop_index{train.segments()});
    return is_over && arrives <= now && run_by == row.id
               ? std::nullopt
               : std::optional{timetable_course(rules, row, run_by)};
  }
  if (!is_over) {
    auto course = timetable_course(rules, row, run_by);
    if (row.live_tickets == 0 || !rewrites_the_past(b, row, course, now)) {
      return course;
    }
  }
  // It takes the successor's id all the same, or that would sell its seats a second time, or a part
  // that was cancelled.
  return run_by == row.id ? std::nullopt : std::optional{recorded_course(row, run_by)};
}

bool may_be_withdrawn(departure_row const& row, instant now) {
  return !has_finished(row, now) && (row.live_tickets == 0 || !has_set_out(row, now));
}

}  // namespace chepiao
