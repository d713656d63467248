// A breakdown in one request: another vehicle, a relief departure, or the end of the run.

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "back_office/drivers/driver_assignments.h"
#include "catalog/timetable/position.h"
#include "contract/departures.h"
#include "platform/base/await_result.h"
#include "sales/command/reachable_stop.h"
#include "sales/pipeline/pipeline.h"
#include "server/console/audit_snapshots.h"
#include "server/console/catalog/single_departures.h"
#include "server/console/departures/day_commands.h"
#include "server/console/driver/assignments.h"
#include "server/console/driver/no_show_marks.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

struct checked_breakdown {
  known_departure departure;
  departure_view view;
  stop_ref at;
  stop_index last_stop{};  // that it serves afterwards, unless the vehicle is swapped
  bool is_reached = true;
  std::vector<departure_id> move_to;
  std::vector<account_id> drivers;
};

// All that can be refused is, before a relief departure goes on sale.
result<checked_breakdown> check_breakdown(request_context const& c,
                                          contract::Breakdown const& body) {
  auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
  auto view = TRY(await_result<departure_view>(
      [&](auto done) { c.sales.find_departure(departure.id, std::move(done)); }));
  auto const at =
      TRY(first_call_at(c.schedule, departure, body.at, "at", position(view.runs_from)));
  auto const is_reached = body.reached.value_or(true) || at.index == view.runs_from;
  if (view.is_closed) return refuse(refusal_code::departed, "id");
  if (at.index > view.runs_to || position(at.index) == departure.run->segments()) {
    return refuse(refusal_code::not_served, "at");
  }
  if (at.index == view.runs_to && !view.has_kept_tickets) {
    return refuse(refusal_code::already_cancelled, "id");
  }
  if (is_reached && at.index > view.runs_from) {
    auto const before = static_cast<stop_index>(position(at.index) - 1);
    TRY(check_stop_reachable(c.schedule.departs_at(*departure.run, departure.id.day, before),
                             c.time.now()));
  }
  if (!is_reached && body.remedy == "swap") return refuse(refusal_code::invalid_field, "reached");
  if (body.remedy != "end" && (!body.continues_at || body.continues_at->at <= c.time.now())) {
    return refuse(refusal_code::invalid_field, "continues_at");
  }
  auto move_to = TRY(replacement_departures(body.move_to));
  auto const is_for_unseated = body.only_unseated.value_or(false);
  if (is_for_unseated && (!view.has_kept_tickets || body.remedy == "swap")) {
    return refuse(refusal_code::invalid_field, "only_unseated");
  }
  if (is_for_unseated && body.remedy == "end" && move_to.empty()) {
    return refuse(refusal_code::invalid_field, "move_to");
  }
  auto const last_stop = is_for_unseated ? view.runs_to : at.index;
  if (std::ranges::any_of(
          move_to, [&](departure_id id) { return id == departure.id || !c.schedule.runs(id); })) {
    return refuse(refusal_code::unknown_departure, "move_to");
  }
  auto drivers =
      TRY(drivers_named(c, body.drivers.value_or(std::vector<contract::text>{}), {}, "drivers"));
  return checked_breakdown{departure,          std::move(view),   at, last_stop, is_reached,
                           std::move(move_to), std::move(drivers)};
}

result<void> submit_breakdown(request_context const& c, command_body operation) {
  return await_result<void>(
      [&](auto done) { c.sales.submit_operation(std::move(operation), std::move(done)); });
}

// Those who drive it already may still have marks to send.
void add_day_drivers(request_context const& c, departure_id id, std::vector<account_id> drivers) {
  if (drivers.empty()) return;
  auto const schedule = c.catalogs.in_force().content.schedule;
  auto const& run = *schedule->find(id.service);
  auto const assigned = drivers_of(c.records, *schedule, run, id.day);
  for (auto const each : assigned.in_force()) {
    if (std::ranges::count(drivers, each) == 0) drivers.push_back(each);
  }
  assign_drivers(c.records, *schedule, run, id.day,
                 {.every_day = {}, .this_day = std::move(drivers)}, c.time.now());
}

std::string present_formation(timetable const& schedule, checked_breakdown const& of) {
  return of.view.formation.empty() ? schedule.formation_of(*of.departure.run).name
                                   : of.view.formation;
}

// A request that is sent again finds the departure that it has added.
api_result<departure_id> add_relief(request_context const& c,
                                    checked_breakdown const& of,
                                    contract::Breakdown const& body) {
  auto in_force = c.catalogs.in_force();
  auto const& schedule = *in_force.content.schedule;
  auto const id = of.departure.id;
  auto const& run = *of.departure.run;
  if (!schedule.runs(id)) return refuse(refusal_code::unknown_departure, "id");
  auto const leaves = body.continues_at->at;
  auto const later =
      std::chrono::floor<seconds>(leaves - schedule.departs_at(run, id.day, of.at.index));
  auto const due = schedule.arrives_at(run, id.day, of.at.index) +
                   (of.is_reached ? seconds{} : of.view.status.arrival_delay_at(of.at.index));
  if ((of.at.index > of.view.runs_from && leaves < due) ||
      std::chrono::abs(later) > departure_status::kDelayMax) {
    return refuse(refusal_code::invalid_field, "continues_at");
  }
  auto relief = copy_of_departure(schedule, id, later);
  trim_departure(relief, position(of.at.index),
                 of.last_stop < of.view.runs_to ? position(of.view.runs_to) : run.segments());
  TRY(name_extra_departure(schedule, relief, body.number.value_or(relief.number + "R"),
                           body.formation.value_or(present_formation(schedule, of))));
  if (auto const twin = find_twin(schedule, relief); twin && twin != id) return *twin;
  auto const added = TRY(activate_extra_departure(c, std::move(in_force), std::move(relief)));
  return parse_departure_id(std::string{added.departure_id}).value();
}

api_result<contract::ReportBreakdownResult> report_breakdown(
    request_context const& c, result<contract::Breakdown> const& input) {
  auto const body = TRY(input);
  auto of = TRY(check_breakdown(c, body));
  auto const id = of.departure.id;
  auto const absent = TRY(absent_orders(c, id));
  auto out = contract::ReportBreakdownResult{.departure_id = to_text(id)};
  if (body.remedy == "swap") {
    auto const formation = body.formation.value_or(present_formation(c.schedule, of));
    TRY(submit_breakdown(c, restock_departure{id, formation, of.move_to, /*keeps_tickets=*/true,
                                              of.at, body.continues_at->at, absent}));
    add_day_drivers(c, id, of.drivers);
    return out;
  }
  if (body.remedy == "relief") {
    auto const relief = TRY(add_relief(c, of, body));
    add_day_drivers(c, relief, of.drivers);
    of.move_to.insert(of.move_to.begin(), relief);
    of.move_to.resize(std::min(of.move_to.size(), kReplacementsMax));
    out.relief_id = to_text(relief);
  }
  if (of.is_reached && of.last_stop == of.at.index) {
    TRY(submit_breakdown(c,
                         cancel_departure{id, of.move_to, /*keeps_tickets=*/true, of.at, absent}));
  } else {
    auto const& calls = of.departure.run->calls;
    auto const ends =
        station_pair{calls[position(of.view.runs_from)].at, calls[position(of.last_stop)].at};
    TRY(submit_breakdown(c, shorten_departure{id, of.view.runs_from, of.last_stop, of.move_to, ends,
                                              /*keeps_tickets=*/true, absent}));
  }
  return out;
}

}  // namespace

void add_breakdown_endpoints(endpoint_table& table) {
  table.add<op::reportBreakdown>(report_breakdown, audit_hooks{[](request_context const& c) {
                                   return departure_snapshot(c.schedule, c.sales, c.path());
                                 }});
}

}  // namespace chepiao::api::console
