#include "sales/read_model/route_fold.h"

#include <cstddef>

#include "platform/base/check.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/event/serves_leg.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {
namespace {

constexpr auto kCachedDeparturesMax = std::size_t{400'000};  // 26 MB

// Runs a statement that returns one number.
std::int64_t returned_number(sql::statement& query) {
  auto const reset = reset_after{query};
  CHECK(query.step());
  return query.integer(0);
}

}  // namespace

route_fold::route_fold(sql::connection& db)
    : find_{db.prepare("SELECT r.route_no, r.run_no, r.itinerary_no IS NOT NULL, status IS NOT NULL"
                       " FROM routes r JOIN runs USING (run_no, route_no)"
                       " WHERE service = ? AND day = ? ORDER BY r.route_no DESC LIMIT 1")},
      find_itinerary_{db.prepare("SELECT itinerary_no FROM itineraries WHERE form = ?")},
      add_itinerary_{
          db.prepare("INSERT INTO itineraries (form) VALUES (?) RETURNING itinerary_no")},
      add_route_{db.prepare("INSERT INTO routes (run_no, service, day, day_start, itinerary_no)"
                            " SELECT ifnull(?, ifnull(max(run_no), 0) + 1), ?, ?, ?, ? FROM runs"
                            " RETURNING route_no")},
      put_run_{db.prepare(
          "INSERT INTO runs SELECT run_no, route_no, ?2, 0, ?2 - 1, NULL FROM routes"
          " WHERE route_no = ?1 ON CONFLICT DO UPDATE SET route_no = ?1, stops = ?2,"
          " runs_from = iif(stops = ?2, runs_from, 0), runs_to = iif(stops = ?2, runs_to, ?2 - 1),"
          " status = iif(stops = ?2, status, NULL)")},
      describe_{db.prepare("UPDATE routes SET day_start = ?, itinerary_no = ?"
                           " WHERE run_no = ? AND service = ? AND day = ?")},
      set_stretch_{db.prepare("UPDATE runs SET runs_from = ?, runs_to = ?"
                              " WHERE run_no = (SELECT run_no FROM routes WHERE route_no = ?)")},
      set_status_{db.prepare("UPDATE runs SET status = ?"
                             " WHERE run_no = (SELECT run_no FROM routes WHERE route_no = ?)")},
      is_not_run_{
          db.prepare("SELECT 1 FROM routes r JOIN runs u USING (run_no)"
                     " WHERE r.route_no = ? AND itinerary_no IS NOT NULL AND (runs_from = runs_to"
                     " OR u.route_no = r.route_no AND (? < runs_from OR ? > runs_to))")},
      reader_{db} {}

route_fold::found_route const& route_fold::cached(departure_id id) {
  if (auto const known = numbers_.find(id); known != numbers_.end()) {
    return known->second;
  }
  if (numbers_.size() >= kCachedDeparturesMax) {
    numbers_.clear();
  }
  return numbers_[id] = find(id).value_or(found_route{});
}

void route_fold::on(departure_opened const& e) {
  add_route(find(e.departure), e.departure, e.stops, e.route ? &*e.route : nullptr);
}

void route_fold::on(departure_described const& e) {
  auto const found = find(e.departure);
  if (!found) {
    add_route(found, e.departure, e.route.run.stops.size(), &e.route);
  } else if (!found->has_stops) {
    fill(describe_, e.route.day_start, itinerary_number(e.route.run), found->run,
         e.departure.service, e.departure.day.days)
        .run();
  }
}

void route_fold::on(departure_revised const& e) {
  numbers_.erase(e.departure);
  add_route(find(e.departure), e.successor, e.route.run.stops.size(), &e.route);
  set_stretch(e.successor, e.runs_from, e.runs_to);
  set_status(e.successor, e.status);
}

ticket_record route_fold::new_ticket(held_ticket const& held) {
  auto const route = cached(held.departure);
  auto out = ticket_record{.held = held,
                           .route_no = route.number,
                           .sold_route_no = route.number,
                           .sold_from = held.from,
                           .sold_to = held.to};
  if (route.has_status) {
    auto const status = reader_.routes_of({&out, 1}, ticket_bit(0)).front().status;
    out.announced = {status.departure_delay, status.arrival_delay};
  }
  return out;
}

void route_fold::revise(ticket_record& ticket,
                        departure_revised const& e,
                        departure_revised::ticket_update const& to) {
  if (to.place != ticket_place::none) {
    ticket.route_no = number_of(e.successor);
    ticket.held.departure = e.successor;
    ticket.held.from = to.from;
    ticket.held.to = to.to;
    ticket.held.boards_after = to.boards_after;
    ticket.not_run = false;
  } else if (auto const leg = reader_.latest_leg(ticket)) {
    ticket.not_run = !serves_leg(e.route.run, e.runs_from, e.runs_to, *leg);
  }
}

void route_fold::on(departure_cancelled const& e) {
  set_stretch(e.departure, stop_index{}, stop_index{});
}

void route_fold::on(departure_shortened const& e) {
  set_stretch(e.departure, e.from, e.to);
}

void route_fold::on(departure_status_set const& e) {
  set_status(e.departure, e.status);
}

void route_fold::end(ticket_record& ticket) {
  auto const reset = reset_after{is_not_run_};
  if (fill(is_not_run_, ticket.route_no, ticket.held.from, ticket.held.to).step()) {
    ticket.not_run = true;
  }
}

std::optional<route_fold::found_route> route_fold::find(departure_id id) {
  auto const reset = reset_after{find_};
  if (!fill(find_, id.service, id.day.days).step()) {
    return std::nullopt;
  }
  auto out = found_route{};
  read_row(find_, out.number, out.run, out.has_stops, out.has_status);
  return out;
}

std::int64_t route_fold::itinerary_number(itinerary const& run) {
  auto const form = stored_form(run);
  auto const reset = reset_after{find_itinerary_};
  return fill(find_itinerary_, form).step() ? find_itinerary_.integer(0)
                                            : returned_number(fill(add_itinerary_, form));
}

// As in the engine, a run keeps its stretch and status only if the number of stops stays.
void route_fold::add_route(std::optional<found_route> const& before,
                           departure_id id,
                           std::size_t stops,
                           dated_itinerary const* route) {
  auto const run = before ? std::optional{before->run} : std::nullopt;
  auto const shared = route != nullptr ? std::optional{itinerary_number(route->run)} : std::nullopt;
  auto const number =
      returned_number(fill(add_route_, run, id.service, id.day.days,
                           route != nullptr ? route->day_start : instant{}, shared));
  fill(put_run_, number, stops).run();
  numbers_.erase(id);
}

void route_fold::set_stretch(departure_id id, stop_index from, stop_index to) {
  fill(set_stretch_, from, to, number_of(id)).run();
}

void route_fold::set_status(departure_id id, departure_status const& status) {
  auto const form =
      status == departure_status{} ? std::nullopt : std::optional{stored_form(status)};
  fill(set_status_, form, number_of(id)).run();
  numbers_.erase(id);
}

}  // namespace chepiao
