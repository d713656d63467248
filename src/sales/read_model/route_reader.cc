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
      out.departure_delay = status.delay_at(t.from);
      out.arrival_delay = status.delay_at(t.to);
      out.departure_platform = status.platform_at(t.from);
      out.arrival_platform = status.platform_at(t.to);
    }
    return out;
  }
};

route_reader::route_reader(sql::connection& db)
    : of_tickets_{db.prepare(
          "SELECT route_no, ifnull(sold_route_no, route_no),"
          " ifnull(sold_from, from_stop), ifnull(sold_to, to_stop), not_run,"
          " fee_free, alternative FROM tickets WHERE order_no = ? ORDER BY number")},
      of_ticket_{db.prepare("SELECT route_no, from_stop, to_stop FROM tickets JOIN orders"
                            " USING (order_no) WHERE id = ? AND number = ?")},
      route_{db.prepare("SELECT service, day, day_start, r.route_no = u.route_no, runs_from,"
                        " runs_to, form, status FROM routes r JOIN runs u USING (run_no)"
                        " LEFT JOIN itineraries USING (itinerary_no) WHERE r.route_no = ?")},
      first_route_{db.prepare("SELECT min(route_no) FROM routes WHERE service = ? AND day = ?")} {}

std::vector<ticket_route> route_reader::routes_of(std::int64_t order_no,
                                                  std::span<held_ticket const> tickets,
                                                  std::uint64_t live) {
  auto rows = std::map<std::int64_t, route_row>{};  // passengers share their routes
  auto const route_in = [&](int column) -> route_row const& {
    auto const number = of_tickets_.integer(column);
    auto const known = rows.find(number);
    return known != rows.end() ? known->second : rows[number] = read(number);
  };
  auto out = std::vector<ticket_route>(tickets.size());
  auto const reset = reset_after{of_tickets_};
  of_tickets_.bind(1, order_no);
  for (auto i = std::size_t{0}; i < tickets.size() && of_tickets_.step(); ++i) {
    auto& route = out[i];
    auto const& latest = route_in(0);
    route.sold.departure = tickets[i].departure;
    if (auto sold = route_in(1).leg(value_at<stop_index>(of_tickets_, 2),
                                    value_at<stop_index>(of_tickets_, 3))) {
      route.sold = *std::move(sold);
    }
    if (auto now = latest.leg(tickets[i].from, tickets[i].to);
        now && !is_same_journey(*now, route.sold)) {
      route.changed = std::move(now);
    }
    if ((live >> i & 1U) != 0) {
      route.status = latest.status_of(tickets[i]);
      route.fee_free = value_at<bool>(of_tickets_, 5);
      if (!of_tickets_.is_null(6)) {
        route.alternative = stored_leg(of_tickets_.blob(6));
      }
    }
    route.status.cancelled = route.status.cancelled || value_at<bool>(of_tickets_, 4);
  }
  return out;
}

std::optional<leg_facts> route_reader::latest_leg(order_id order, std::uint8_t ticket) {
  auto const key = key_of(order);
  auto const reset = reset_after{of_ticket_};
  if (!fill(of_ticket_, key, ticket).step()) {
    return std::nullopt;
  }
  return read(of_ticket_.integer(0))
      .leg(value_at<stop_index>(of_ticket_, 1), value_at<stop_index>(of_ticket_, 2));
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
