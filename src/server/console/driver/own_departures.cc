#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "back_office/drivers/driver_assignments.h"
#include "back_office/drivers/refusals.h"
#include "back_office/order_notes/staff_commands.h"
#include "back_office/reporting/reporting_store.h"
#include "catalog/timetable/position.h"
#include "contract/driver.h"
#include "platform/base/await_result.h"
#include "platform/base/order_reference.h"
#include "sales/command/check_in_window.h"
#include "server/common/service_labels.h"
#include "server/console/counter/counter_sale.h"
#include "server/console/departures/board_json.h"
#include "server/console/departures/boarding.h"
#include "server/console/departures/day_commands.h"
#include "server/console/driver/displaced_passengers.h"
#include "server/console/driver/driver_access.h"
#include "server/console/driver/no_show_marks.h"
#include "server/console/driver/pass_rides.h"
#include "server/console/endpoints.h"
#include "server/console/staff_access.h"
#include "server/contract/money.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/station_json.h"
#include "server/v1/booking_json.h"

// A driver's departures with their stops and passengers, and their delays.

namespace chepiao::api::console {
namespace {

constexpr auto kDriverDeparturesMax = std::size_t{200};
constexpr auto kDelayReportsOpen = std::chrono::hours{3};  // before the first scheduled departure

using boarding_orders = std::map<order_id, order_view, std::greater<>>;  // newest first

instant check_in_end(dated_itinerary const& route, departure_status const& status) {
  auto const last = static_cast<stop_index>(route.run.stops.size() - 1);
  return route.day_start + seconds{route.run.stops.back().arrives_s} + status.delay_at(last) +
         kCheckInCloses;
}

result<contract::DriverDepartures> list_driver_departures(request_context const& c,
                                                          view_audit& views) {
  auto const now = c.time.now();
  auto const today = c.schedule.today(now);
  auto const ids = departures_of_driver(c.records, c.schedule, c.caller, today + -kDriverDaysBack,
                                        today + kDriverDaysAhead);
  auto found = c.reporting.read([&](sql::connection& db) {
    auto open = std::vector<departure_record>{};
    for (auto const id : ids) {
      auto each = find_board_departure(db, c.schedule, id);
      if (each && now < check_in_end(each->route, each->status)) open.push_back(*std::move(each));
    }
    return open;
  });
  std::ranges::stable_sort(found, {},
                           [](departure_record const& each) { return each.departs_at({}); });
  found.resize(std::min(found.size(), kDriverDeparturesMax));
  record_view(c, views);
  return contract::DriverDepartures{contract::list_of(found, [&](departure_record const& each) {
    return board_departure_json(c.schedule, {each, {}}, now);
  })};
}

std::vector<contract::DriverStop> driver_stops_json(dated_itinerary const& route,
                                                    departure_view const& view) {
  auto out = std::vector<contract::DriverStop>{};
  for (auto const& stop : route.run.stops) {
    auto const at = static_cast<stop_index>(out.size());
    auto const is_last = out.size() + 1 == route.run.stops.size();
    auto const time = route.day_start + seconds{is_last ? stop.arrives_s : stop.departs_s};
    auto const offset = seconds{is_last ? stop.arrival_offset_s : stop.departure_offset_s};
    auto const is_served = view.runs_from != view.runs_to && view.runs_from <= at &&
                           at <= view.runs_to && !view.status.skips(at);
    out.push_back({.station = station_ref_json(stop.station),
                   .scheduled_at = {time, offset},
                   .expected_at = {time + view.status.delay_at(at), offset},
                   .served = is_served,
                   .boards = is_served && stop.boards && at < view.runs_to,
                   .alights = is_served && stop.alights && at > view.runs_from});
  }
  return out;
}

// On a full disk the store may lack the latest orders, and the engine is asked for them. A ticket
// whose order still waits for room is not sold yet, and is taken off the list.
result<boarding_orders> orders_on_board(request_context const& c, departure_view& view) {
  TRY(order_history(c).catch_up_to_show());
  auto out = boarding_orders{};
  for (auto const& each : view.boarding) {
    auto const id = each.ticket.order;
    if (out.contains(id)) continue;
    if (auto const stored = c.orders.find(id); stored && was_ticketed(stored->status)) {
      out.emplace(id, view_of(*stored));
      continue;
    }
    auto live =
        await_result<order_view>([&](auto done) { c.sales.find_order(id, std::move(done)); });
    if (live || live.error().code != refusal_code::storage_full) {
      out.emplace(id, TRY(std::move(live)));
    }
  }
  std::erase_if(view.boarding, [&](auto const& each) { return !out.contains(each.ticket.order); });
  return out;
}

std::vector<contract::DriverPassenger> driver_passengers_json(request_context const& c,
                                                              departure_id id,
                                                              departure_view const& view,
                                                              boarding_orders const& orders) {
  auto list = boarding_list_json(c.catalog, id, view);
  auto const no_shows = no_shows_in(c, view.boarding);
  auto out = std::vector<contract::DriverPassenger>{};
  for (auto const& each : view.boarding) {
    auto const& order = orders.at(each.ticket.order);
    auto const who =
        c.accounts.find(order.tickets.at(each.ticket.index).passenger, order.booking());
    out.push_back({.ticket = std::move(list.tickets.at(out.size())),
                   .name = who ? who->name : "",
                   .reference = to_text(reference_of(order.booking())),
                   .former_reference = v1::former_reference_json(c, order.booking()),
                   .from = position(each.from),
                   .to = position(each.to),
                   .no_show = no_shows[out.size()]});
  }
  return out;
}

contract::ProductName on_board_name_json(auto const& named) {
  return {.code = named.code, .name = named.name_zh, .name_en = named.name_en};
}

std::vector<contract::ProductName> on_board_classes_json(timetable const& schedule,
                                                         service const& run,
                                                         departure_view const& view) {
  auto const& vehicle =
      schedule.formations[schedule.formation_called(view.formation).value_or(run.formation)];
  auto classes = contract::list_of(vehicle.classes, [](class_seats const& each) { return &each; });
  std::ranges::stable_sort(classes, std::greater{},
                           [](auto const* each) { return each->seats.size(); });
  return contract::list_of(classes, [&](class_seats const* each) {
    return on_board_name_json(schedule.place_classes[position(each->place_class)]);
  });
}

std::vector<contract::VoidableSale> voidable_sales_json(request_context const& c,
                                                        boarding_orders const& orders) {
  // It only spares older orders the lookups.
  auto const oldest = c.time.now() - c.catalog.limits.void_window - c.catalog.limits.hold_time;
  auto out = std::vector<contract::VoidableSale>{};
  for (auto const& [id, order] : orders) {
    if (order.created_at >= oldest && has_staff_command(c.records, id, c.caller) &&
        void_deadline(c, order)) {
      out.push_back({.order_id = to_text(id),
                     .reference = to_text(reference_of(id)),
                     .total = contract::money(order.total, order.money)});
    }
  }
  return out;
}

// With its route and passengers. Refusal once check-in has ended: not_assigned.
result<departure_view> open_driver_departure(request_context const& c, departure_id id) {
  auto view = TRY(
      await_result<departure_view>([&](auto done) { c.sales.find_boarding(id, std::move(done)); }));
  if (view.runs_from == view.runs_to) {  // the board has the times at which it was cancelled
    auto const record = c.reporting.read(
        [&](sql::connection& db) { return find_board_departure(db, c.schedule, id); });
    if (record) {
      view.route = record->route;
      view.status = record->status;
    }
  }
  if (!view.route || c.time.now() >= check_in_end(*view.route, view.status)) {
    return refuse(refusal_code::not_assigned);
  }
  return view;
}

result<contract::DriverDeparture> get_driver_departure(request_context const& c,
                                                       view_audit& views) {
  auto const departure = TRY(assigned_departure(c, c.path()));
  auto view = TRY(open_driver_departure(c, departure.id));
  auto const& route = view.route.value();
  auto const orders = TRY(orders_on_board(c, view));
  record_view(c, views);
  auto out =
      contract::DriverDeparture{.departure_id = to_text(departure.id),
                                .service = train_title(route.run.numbers),
                                .title = service_labels_of(c.schedule, departure.id.service).title,
                                .closes_at = c.local(check_in_end(route, view.status)),
                                .stops = driver_stops_json(route, view),
                                .passengers = driver_passengers_json(c, departure.id, view, orders),
                                .classes = on_board_classes_json(c.schedule, *departure.run, view),
                                .passenger_types = contract::list_of(
                                    on_board_passenger_types(c.catalog),
                                    [](auto const& each) { return on_board_name_json(each.name); }),
                                .voidable_sales = voidable_sales_json(c, orders),
                                .displaced = {},
                                .refunds_due = {}};
  out.pass_boarding = TRY(pass_boarding_json(c, departure));
  TRY(add_displaced_passengers(c, departure.id, out));
  return out;
}

// Paid, or held and still to be paid.
result<bool> has_own_ticket(request_context const& c, departure_id id, departure_view view) {
  constexpr auto kRecentOrders = std::size_t{100};
  auto const paid = TRY(orders_on_board(c, view));
  auto const is_own = [&](auto const& each) { return each.second.account == c.caller; };
  auto const is_held = [id](stored_order const& each) {
    return each.status == order_status::reserved &&
           std::ranges::count(each.tickets, id, &held_ticket::departure) > 0;
  };
  return std::ranges::any_of(paid, is_own) ||
         std::ranges::any_of(c.orders.orders_of(c.caller, "", kRecentOrders).orders, is_held);
}

result<void> report_own_delay(request_context const& c, result<contract::DelayRun> const& input) {
  auto const departure = TRY(assigned_departure(c, c.path()));
  auto const body = TRY(input);
  auto const view = TRY(open_driver_departure(c, departure.id));
  auto const& route = view.route.value();
  if (c.time.now() <
      route.day_start + seconds{route.run.stops.front().departs_s} - kDelayReportsOpen) {
    return refuse(refusal_code::delay_report_too_early);
  }
  // Any delay moves the deadlines of refunds, and a right that it gives outlasts its withdrawal.
  if (std::int64_t{body.minutes} > 0 && TRY(has_own_ticket(c, departure.id, view))) {
    return refuse(refusal_code::driver_has_ticket);
  }
  auto delay = TRY(delay_command(c.schedule, departure, body));
  return await_result<void>(
      [&](auto done) { c.sales.submit_operation(std::move(delay), std::move(done)); });
}

}  // namespace

void add_driver_departure_endpoints(endpoint_table& table) {
  auto const views = std::make_shared<view_audit>(table.environment->leader.value().audit_log);
  table.add<op::listDriverDepartures>(
      [views](request_context const& c) { return list_driver_departures(c, *views); });
  table.add<op::getDriverDeparture>(
      [views](request_context const& c) { return get_driver_departure(c, *views); });
  table.add<op::reportOwnDelay>(report_own_delay);
}

}  // namespace chepiao::api::console
