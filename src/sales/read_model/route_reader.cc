#include "sales/read_model/route_reader.h"

#include <cstddef>
#include <map>
#include <utility>

#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "sales/read_model/order_schema.h"

namespace chepiao {

// A route, with the present state of the run that it is or was the route of.
struct route_reader::route_row {
  departure_id departure;
  instant day_start{};
  itinerary run;  // without stops if it is unknown
  bool is_present = false;
  stop_index runs_from{};
  stop_index runs_to{};
  departure_status status;

  std::optional<leg_facts> leg(stop_index from, stop_index to) const {
    if (from >= to || std::to_underlying(to) >= run.stops.size()) {
      return std::nullopt;
    }
    return leg_of(departure, run, day_start, from, to);
  }

  leg_status status_of(held_ticket const& t) const {
    auto const is_cut_off = is_present && (t.from < runs_from || t.to > runs_to);
    auto out = leg_status{.cancelled = is_cut_off || (runs_from == runs_to && !run.stops.empty())};
    if (t.place != ticket_place::none) {
      out.set_times(status, t.from, t.to);
      out.cancelled |= status.skips_either(t.from, t.to);
      out.departure_platform = status.platform_at(t.from);
      out.arrival_platform = status.platform_at(t.to);
    }
    return out;
  }
};

route_reader::route_reader(sql::connection& db)
    : route_{db.prepare("SELECT service, day, day_start, r.route_no = u.route_no, runs_from,"
                        " runs_to, form, status FROM routes r JOIN runs u USING (run_no)"
                        " LEFT JOIN itineraries USING (itinerary_no) WHERE r.route_no = ?")},
      first_route_{db.prepare("SELECT min(route_no) FROM routes WHERE service = ? AND day = ?")} {}

std::vector<ticket_route> route_reader::routes_of(std::span<ticket_record const> tickets,
                                                  ticket_mask live) {
  auto rows = std::map<std::int64_t, route_row>{};  // passengers share their routes
  auto const numbered = [&](std::int64_t number) -> route_row const& {
    auto const known = rows.find(number);
    return known != rows.end() ? known->second : rows[number] = read(number);
  };
  auto out = std::vector<ticket_route>(tickets.size());
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    auto const& ticket = tickets[i];
    auto& route = out[i];
    auto const& latest = numbered(ticket.route_no);
    route.sold.departure = ticket.held.departure;
    if (auto sold = numbered(ticket.sold_route_no).leg(ticket.sold_from, ticket.sold_to)) {
      route.sold = *std::move(sold);
    }
    if (auto now = latest.leg(ticket.held.from, ticket.held.to);
        now && !is_same_journey(*now, route.sold)) {
      route.changed = std::move(now);
    }
    if (live.has(i)) {
      route.status = latest.status_of(ticket.held);
      route.fee_free = ticket.fee_free;
      if (!ticket.alternative.empty()) {
        route.alternative = stored_leg(ticket.alternative);
      }
    }
    route.status.cancelled = route.status.cancelled || ticket.not_run;
  }
  return out;
}

std::optional<leg_facts> route_reader::latest_leg(ticket_record const& ticket) {
  return read(ticket.route_no).leg(ticket.held.from, ticket.held.to);
}

void route_reader::describe(waiting_wish& wish) {
  if (wish.leg) {
    return;
  }
  auto const reset = reset_after{first_route_};
  if (fill(first_route_, wish.departure.service, wish.departure.day.days).step()) {
    wish.leg = read(first_route_.integer(0)).leg(wish.from, wish.to);
  }
}

route_reader::route_row route_reader::read(std::int64_t route_no) {
  auto out = route_row{};
  auto const reset = reset_after{route_};
  if (!route_.bind(1, route_no).step()) {
    return out;
  }
  read_row(route_, out.departure.service, out.departure.day.days, out.day_start, out.is_present,
           out.runs_from, out.runs_to);
  if (!route_.is_null(6)) {
    out.run = stored_itinerary(route_.blob(6));
  }
  if (!route_.is_null(7)) {
    out.status = stored_status(route_.blob(7));
  }
  return out;
}

}  // namespace chepiao
