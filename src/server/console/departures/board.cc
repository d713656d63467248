#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <utility>

#include "back_office/departure_board/disruption_estimate.h"
#include "back_office/drivers/no_shows.h"
#include "back_office/reports/report_service.h"
#include "contract/departure_board.h"
#include "platform/text/utf8.h"
#include "server/common/place_lookup.h"
#include "server/common/stretch.h"
#include "server/console/departures/board_json.h"
#include "server/console/departures/crew_manifest.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/console/staff_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/place_suggestions.h"

// Staff views of departures, open or past: the board, the seat chart and the manifest.

namespace chepiao::api::console {
namespace {

constexpr auto kBoardDaysMax = 31;
constexpr auto kBoardOffsetMax = 10'000'000;

// In the order of their enums.
constexpr auto kBoardSorts =
    std::to_array<std::string_view>({"time", "train", "sold", "load", "waiting", "delay"});
constexpr auto kBoardStates = std::to_array<std::string_view>(
    {"delayed", "cancelled", "shortened", "sales_closed", "waitlisted"});

result<board_query> board_query_of(timetable const& schedule,
                                   contract::ListDeparturesQuery const& query,
                                   instant now) {
  auto out = board_query{.first_day = query.date.value_or(schedule.today(now))};
  if (query.station) {
    if (!is_utf8(*query.station)) return refuse(refusal_code::invalid_field, "station");
    out.stations = TRY(stations_named(schedule, *query.station, "station"));
  }
  out.train = query.train.value_or("");
  if (!is_utf8(out.train)) return refuse(refusal_code::invalid_field, "train");
  if (query.state) {
    out.state = TRY(parsed(*query.state, enum_parser<board_state>(kBoardStates), "state"));
  }
  out.last_day = query.until.value_or(out.first_day);
  if (out.last_day < out.first_day || out.last_day - out.first_day >= kBoardDaysMax) {
    return refuse(refusal_code::invalid_field, "until");
  }
  if (query.upcoming.value_or(false)) out.not_before = now;
  out.descending = query.sort.starts_with('-');
  out.sort = TRY(parsed(query.sort.substr(out.descending ? 1 : 0),
                        enum_parser<board_sort>(kBoardSorts), "sort"));
  out.limit = query.limit.as<std::size_t>();
  auto const offset = TRY(number_parameter(query.cursor, "cursor", 0, kBoardOffsetMax));
  out.offset = static_cast<std::size_t>(offset.value_or(0));
  return out;
}

api_result<contract::DepartureBoard> get_board(request_context const& c,
                                               contract::ListDeparturesQuery const& given,
                                               view_audit& views) {
  auto const now = c.time.now();
  auto const query = board_query_of(c.schedule, given, now);
  if (!query) {
    return std::unexpected{with_suggestions(c.schedule, query.error(), given.station.value_or(""))};
  }
  record_view(c, views);
  auto const is_up_to_date = c.reporting.catch_up();
  auto const page =
      c.reporting.read([&](sql::connection& db) { return read_board(db, c.schedule, *query); });
  auto const next = query->offset + query->limit;
  return contract::DepartureBoard{
      .date = query->first_day,
      .total = page.total,
      .up_to_date = is_up_to_date,
      .departures = contract::list_of(
          page.entries,
          [&](auto const& each) { return board_departure_json(c.schedule, each, now); }),
      .next_cursor = contract::only_if(next < page.total, std::to_string(next))};
}

result<departure_chart> read_chart(request_context const& c) {
  auto const id = parse_departure_id(c.path());
  if (!id) return refuse(refusal_code::unknown_departure, "id");
  auto chart = c.reporting.read(
      [&](sql::connection& db) { return read_departure_chart(db, c.orders, c.schedule, *id); });
  if (!chart) return refuse(refusal_code::unknown_departure, "id");
  return *std::move(chart);
}

// A page says when it is behind. What people act on without a second look is refused then, because
// missing passengers would mislead.
result<contract::DepartureChart> get_chart(request_context const& c, view_audit& views) {
  auto const is_up_to_date = catch_up_read_models(c).has_value();
  auto const chart = TRY(read_chart(c));
  record_view(c, views);
  auto out = chart_json(chart, c.catalog, c.time.now(), is_up_to_date);
  auto const no_shows =
      no_shows_among(c.records, contract::list_of(chart.tickets, &chart_ticket::id));
  for (auto& each : out.tickets) {
    each.no_show =
        contract::only_if(each.status == "sold" && no_shows.contains(each.ticket_id), true);
  }
  return out;
}

result<contract::DeparturePassengers> get_chart_passengers(request_context const& c) {
  auto out = contract::DeparturePassengers();
  out.up_to_date = catch_up_read_models(c).has_value();
  auto const chart = TRY(read_chart(c));
  for (auto const& each : chart.tickets) {
    if (auto const who = c.accounts.find(each.ticket.passenger, each.booking)) {
      out.passengers.push_back({.ticket_id = to_text(each.id),
                                .name = who->name,
                                .document_number = who->masked_number});
    }
  }
  return out;
}

result<disruption_estimate> estimate_impact(request_context const& c,
                                            contract::GetDepartureImpactQuery const& query) {
  TRY(catch_up_read_models(c));
  auto const chart = TRY(read_chart(c));
  if (query.formation) {
    if (query.from || query.to) return refuse(refusal_code::invalid_field, "formation");
    auto const index = c.schedule.formation_called(*query.formation);
    if (!index) return refuse(refusal_code::unknown_formation, "formation");
    return estimate_coach_swap(chart, c.schedule.formations[*index], c.catalog.products);
  }
  if (!query.from && !query.to) return estimate_shortening(chart, {}, {});
  auto const known = TRY(departure_of(c.schedule, c.path(), "id"));
  if (!std::ranges::equal(known.run->calls, chart.departure.route.run.stops, {}, &call::at,
                          [](itinerary_stop const& stop) { return stop.station.id; })) {
    return refuse(refusal_code::not_on_sale, "id");  // it keeps the stops of an older catalog
  }
  auto const part = TRY(stretch_between(c.schedule, *known.run, query.from, query.to, ""));
  return estimate_shortening(chart, part.from, part.to);
}

result<contract::DepartureImpact> get_impact(request_context const& c,
                                             contract::GetDepartureImpactQuery const& query) {
  auto const counts = TRY(estimate_impact(c, query));
  return contract::DepartureImpact{.passengers = counts.passengers,
                                   .orders = counts.orders,
                                   .tickets = counts.tickets,
                                   .without_place = counts.without_place,
                                   .waiting_orders = counts.waiting_orders,
                                   .without_extra_seat = counts.without_extra_seat};
}

result<http::response> get_manifest(request_context const& c,
                                    contract::GetManifestQuery const& query) {
  auto const format = sheets::format_named(query.format).value();
  auto const language = language_from_code<sheets::language>(query.lang);
  auto const has_names = query.names.value_or(false);
  if (has_names && !caller_may(c, "getDeparturePassengers")) {
    return refuse(refusal_code::not_allowed);
  }
  TRY(catch_up_read_models(c));
  auto const chart = TRY(read_chart(c));
  auto const list =
      manifest_of(chart, c.schedule, has_names ? &c.accounts : nullptr, language, c.time.now());
  auto bytes = format == sheets::format::pdf ? manifest_pdf(list)
                                             : TRY(manifest_sheet(list, format, c.reports.scratch));
  return file_response(std::move(bytes), sheets::content_type_of(format),
                       "manifest-" + to_text(chart.departure.id) + '.' + query.format);
}

// The audit log keeps the path without its query.
std::string manifest_snapshot(request_context const& c) {
  return c.request.query_value("names") == "true" ? R"({"names":true})" : R"({"names":false})";
}

}  // namespace

void add_departure_board_endpoints(endpoint_table& table) {
  auto const views = std::make_shared<view_audit>(table.environment->leader.value().audit_log);
  table.add<op::listDepartures>(
      [views](request_context const& c, contract::ListDeparturesQuery const& query) {
        return get_board(c, query, *views);
      });
  table.add<op::getDepartureChart>(
      [views](request_context const& c) { return get_chart(c, *views); });
  table.add<op::getDepartureImpact>(get_impact);
  table.add<op::getDeparturePassengers>(get_chart_passengers);
  table.add<op::getManifest>(get_manifest, {manifest_snapshot});
}

}  // namespace chepiao::api::console
