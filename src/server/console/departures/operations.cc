#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/timetable/service_mode.h"
#include "contract/departures.h"
#include "platform/base/await_result.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/delay_minutes.h"
#include "server/console/audit_snapshots.h"
#include "server/console/departures/day_commands.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/station_json.h"

namespace chepiao::api::console {
namespace {

std::string_view operating_status(itinerary const& route, departure_view const& view) {
  if (view.is_closed) return "over";
  if (view.runs_from == view.runs_to) return "cancelled";
  auto const whole =
      view.runs_from == stop_index{} && std::to_underlying(view.runs_to) + 1U >= route.stops.size();
  return whole ? "runs" : "shortened";
}

// Without a recorded route the view's stops may be those of another catalog version.
contract::StationRef run_station_json(itinerary const& route, stop_index at) {
  auto const index = std::min<std::size_t>(std::to_underlying(at), route.stops.size() - 1);
  return station_ref_json(route.stops[index].station);
}

auto run_stops_json(itinerary const& route, departure_status const& status) {
  auto out = std::vector<contract::DepartureRunStopsItem>{};
  for (auto i = std::size_t{0}; i < route.stops.size(); ++i) {
    auto const at = stop_index{static_cast<std::uint16_t>(i)};
    out.push_back({.station = run_station_json(route, at),
                   .delay_minutes = late_minutes(status.delay_at(at)),
                   .early_minutes = early_minutes(status.delay_at(at)),
                   .skipped = contract::only_if(status.skips(at), true),
                   .platform = contract::unless_empty(status.platform_at(at))});
  }
  return out;
}

// One entry for the seats of a coach that are blocked on the same stretch.
auto run_blocks_json(itinerary const& route, std::vector<seat_block> blocks) {
  auto const group = [](seat_block const& b) { return std::tie(b.coach, b.from, b.to); };
  std::ranges::stable_sort(blocks, {}, group);
  auto out = std::vector<contract::DepartureRunBlockedItem>{};
  for (auto i = std::size_t{0}; i < blocks.size(); ++i) {
    if (i == 0 || group(blocks[i]) != group(blocks[i - 1])) {
      out.push_back({.coach = blocks[i].coach,
                     .from = run_station_json(route, blocks[i].from),
                     .to = run_station_json(route, blocks[i].to),
                     .seats = {}});
    }
    out.back().seats.emplace_back(blocks[i].label);
  }
  return out;
}

contract::DepartureRun departure_run_json(timetable const& schedule,
                                          known_departure departure,
                                          departure_view const& view) {
  auto const& train = *departure.run;
  auto const route =
      view.route ? view.route->run : itinerary_of(schedule, train, departure.id.day).run;
  return {.departure_id = to_text(departure.id),
          .service = train.numbers.empty() ? train.key : train_title(train.numbers),
          .mode = name_of(mode_of(schedule, train)),
          .numbers = contract::list_of(train.numbers),
          .kind = train.kind,
          .status = operating_status(route, view),
          .runs_from = run_station_json(route, view.runs_from),
          .runs_to = run_station_json(route, view.runs_to),
          .formation = view.formation.empty() ? schedule.formation_of(train).name : view.formation,
          .tickets = view.tickets,
          .waiting = view.waiting,
          .settled = view.is_settled,
          .sales_closed = view.status.sales_closed || train.is_disputed ||
                          view.status.skips_all(route.stops.size()),
          .stops = run_stops_json(route, view.status),
          .blocked = run_blocks_json(route, view.blocks)};
}

async_result<contract::DepartureRun> get_departure_run(request_context const& c) {
  auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
  return async_result<departure_view>::from(
             [&](auto done) { c.sales.find_departure(departure.id, std::move(done)); })
      .then([&c, departure](departure_view const& view) -> result<contract::DepartureRun> {
        return departure_run_json(c.schedule, departure, view);
      });
}

// Answers with the departure as it is afterwards.
async_result<contract::DepartureRun> submit_departure_change(request_context const& c,
                                                             command_body change) {
  return async_result<void>::from(
             [&](auto done) { c.sales.submit_operation(std::move(change), std::move(done)); })
      .then([&c] { return get_departure_run(c); });
}

template <typename Body>
auto departure_handler(departure_command<Body>* make) {
  return [make](request_context const& c,
                result<Body> const& input) -> async_result<contract::DepartureRun> {
    auto const departure = TRY(departure_of(c.schedule, c.path(), "id"));
    auto const body = TRY(input);
    return submit_departure_change(c, TRY(make(c.schedule, departure, body)));
  };
}

result<command_body> cancel_run_command(timetable const& schedule,
                                        known_departure departure,
                                        contract::CancelRun const& body) {
  auto out = cancel_departure{departure.id, TRY(replacement_departures(body.move_to)),
                              body.keep_tickets.value_or(false)};
  if (body.at) out.at = TRY(first_call_at(schedule, departure, *body.at, "at"));
  return out;
}

result<command_body> shorten_run_command(timetable const& schedule,
                                         known_departure departure,
                                         contract::ShortenRun const& body) {
  auto const part = TRY(stretch_between(schedule, *departure.run, body.from, body.to, ""));
  auto const& calls = departure.run->calls;
  auto const stations =
      station_pair{calls[std::to_underlying(part.from)].at, calls[std::to_underlying(part.to)].at};
  return shorten_departure{departure.id, part.from,
                           part.to,      TRY(replacement_departures(body.move_to)),
                           stations,     body.keep_tickets.value_or(false)};
}

result<command_body> restock_run_command(timetable const&,
                                         known_departure departure,
                                         contract::RestockRun const& body) {
  auto replacements = TRY(replacement_departures(body.move_to));
  return restock_departure{departure.id, body.formation, std::move(replacements),
                           body.keep_tickets.value_or(false)};
}

result<contract::Formations> list_run_formations(request_context const& c) {
  auto out = contract::Formations{};
  for (auto const& each : c.schedule.formations) {
    // A formation is there twice if some services have it only by assumption.
    if (&c.schedule.formations[*c.schedule.formation_called(each.name)] == &each) {
      out.formations.push_back({.name = each.name, .seats = each.seat_count()});
    }
  }
  return out;
}

}  // namespace

std::string departure_snapshot(timetable const& schedule, pipeline& sales, std::string_view id) {
  auto const departure = departure_of(schedule, id, "id");
  if (!departure) return "";
  auto const view = await_result<departure_view>(
      [&](auto done) { sales.find_departure(departure->id, std::move(done)); });
  return view ? contract::to_json(departure_run_json(schedule, *departure, *view)) : "";
}

void add_departure_operation_endpoints(endpoint_table& table) {
  auto const audit = audit_hooks{
      [](request_context const& c) { return departure_snapshot(c.schedule, c.sales, c.path()); }};
  table.add<op::getRun>(get_departure_run);
  table.add<op::cancelRun>(departure_handler(cancel_run_command), audit);
  table.add<op::shortenRun>(departure_handler(shorten_run_command), audit);
  table.add<op::restockRun>(departure_handler(restock_run_command), audit);
  table.add<op::delayRun>(departure_handler(delay_command), audit);
  table.add<op::setPlatform>(departure_handler(platform_command), audit);
  table.add<op::blockSeats>(departure_handler(block_seats_command), audit);
  table.add<op::releaseSeats>(departure_handler(release_seats_command), audit);
  table.add<op::closeRunSales>(departure_handler(close_sales_command), audit);
  table.add<op::openRunSales>(departure_handler(open_sales_command), audit);
  table.add<op::listFormations>(list_run_formations);
}

}  // namespace chepiao::api::console
