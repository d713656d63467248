#include "back_office/departure_board/departure_chart.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/board_orders.h"
#include "back_office/order_index/departure_orders.h"
#include "sales/read_model/order_store.h"

namespace chepiao {
namespace {

// A ticket that lost its place in a catalog change keeps the stops of the old route.
void clamp_stops(departure_record const& departure, stop_index& from, stop_index& to) {
  to = std::min(to, stop_index{static_cast<std::uint16_t>(departure.stops - 1)});
  from = std::min(from, stop_index{static_cast<std::uint16_t>(departure.stops - 2)});
}

void add_chart_tickets(departure_chart& chart, departure_order const& entry, stored_order& order) {
  if (order.status == order_status::reserved && order.replaces && order.replaces->keeps_places) {
    return;  // the tickets that it replaces are still in its seats
  }
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto& t = order.tickets[i];
    if (t.departure != chart.departure.id || order.refunded.has(i)) {
      continue;
    }
    auto state = chart_ticket_state::held;
    if (order.status == order_status::ticketed) {
      state = entry.checked_in.has(i) ? chart_ticket_state::checked_in : chart_ticket_state::sold;
    }
    auto const is_lost = t.place == ticket_place::none || !chart.departure.carries(t.from, t.to);
    clamp_stops(chart.departure, t.from, t.to);
    chart.tickets.push_back({.id = {order.order, static_cast<std::uint8_t>(i)},
                             .booking = order.booking,
                             .ticket = std::move(t),
                             .state = state,
                             .channel = entry.channel,
                             .is_test = order.is_test,
                             .is_lost = is_lost,
                             .is_kept = is_lost && order.routes.at(i).fee_free});
  }
}

void add_waitlist_entries(departure_chart& chart,
                          order_waitlisted const& waiting,
                          instant paid_at) {
  for (auto const& wish : waiting.wishes) {
    if (wish.departure == chart.departure.id) {
      chart.waitlist.push_back({waiting.order, waiting.passengers.size(), paid_at, wish});
      clamp_stops(chart.departure, chart.waitlist.back().wish.from, chart.waitlist.back().wish.to);
    }
  }
}

// Coaches go in the order of the train where that is known, and otherwise by number.
void sort_chart_tickets(departure_chart& chart) {
  auto places = std::map<std::string_view, std::size_t>{};
  for (auto i = std::size_t{0}; chart.coaches != nullptr && i < chart.coaches->coaches.size();
       ++i) {
    places.emplace(chart.coaches->coaches[i].number, i);
  }
  std::ranges::stable_sort(chart.tickets, {}, [&](chart_ticket const& each) {
    auto const& t = each.ticket;
    auto const place = places.find(t.coach);
    return std::tuple{t.place,        place != places.end() ? place->second : places.size(),
                      t.coach.size(), std::string_view{t.coach},
                      t.place_class,  t.seat,
                      t.from};
  });
}

}  // namespace

std::optional<departure_chart> read_departure_chart(sql::connection& reporting,
                                                    order_store& orders,
                                                    timetable const& schedule,
                                                    departure_id id) {
  auto departure = find_board_departure(reporting, schedule, id);
  if (!departure) {
    return std::nullopt;
  }
  auto const* const coaches = formation_sold(schedule, *departure);
  auto out = departure_chart{*std::move(departure), coaches, {}, {}};
  for (auto const& entry : orders_of_departure(reporting, id)) {
    auto order = orders.find(entry.order);
    if (!order) {
      continue;
    }
    if (order->status == order_status::reserved || order->status == order_status::ticketed) {
      add_chart_tickets(out, entry, *order);
    } else if (order->status == order_status::paid && order->waits_for) {
      if (auto const queued = board_orders::stored(reporting, entry.order);
          queued && queued->is_paid) {
        add_waitlist_entries(out, *order->waits_for, queued->paid_at);
      }
    }
  }
  sort_chart_tickets(out);
  std::ranges::stable_sort(out.waitlist, {}, &chart_waitlist_entry::paid_at);
  return out;
}

}  // namespace chepiao
