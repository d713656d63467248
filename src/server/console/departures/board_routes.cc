#include "server/console/departures/board_routes.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "back_office/departure_board/disruption_estimate.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/permission.h"
#include "platform/base/clock.h"
#include "platform/text/json_text.h"
#include "server/common/caller.h"
#include "server/common/past_orders.h"
#include "server/common/place_lookup.h"
#include "server/common/stretch.h"
#include "server/console/departures/board_request.h"
#include "server/console/departures/board_text.h"
#include "server/console/departures/chart_text.h"
#include "server/console/departures/crew_manifest.h"
#include "server/middleware/view_audit.h"

namespace chepiao::api::admin {
namespace {

bool wants_manifest_names(http::request const& request) {
  return request.query_value("names") == "true";
}

// Each handler blocks, and runs on a pool.
class board_handlers {
 public:
  board_handlers(board_dependencies deps, v1::past_orders const& history)
      : deps_{std::move(deps)}, history_{history}, views_{deps_.audit_log} {}

  result<http::response> board(http::request const& request) const {
    auto const now = deps_.time.now();
    auto const query = read_board_query(request, deps_.schedule, now);
    if (!query) {
      return refused_with_suggestions(deps_.schedule, query.error(),
                                      request.query_value("station").value_or(""));
    }
    TRY(record_view(request));
    auto const is_up_to_date = deps_.reporting.catch_up();
    auto const page = deps_.reporting.read(
        [&](sql::connection& db) { return read_board(db, deps_.schedule, *query); });
    auto out = fmt::format(R"({{"date":"{}","total":{},"up_to_date":{},"departures":[)",
                           to_text(query->first_day), page.total, is_up_to_date);
    for (auto const& each : page.entries) {
      out += out.back() == '[' ? "" : ",";
      append_board_entry(out, each, now);
    }
    auto const next = query->offset + query->limit;
    out += next < page.total ? fmt::format(R"(],"next_cursor":"{}"}})", next) : "]}";
    return private_json(200, std::move(out));
  }

  result<http::response> chart(http::request const& request) const {
    auto const is_up_to_date = catch_up();
    auto const found = TRY(read_chart(request));
    TRY(record_view(request));
    return private_json(
        200, chart_text(found, {deps_.schedule, deps_.quotas, deps_.time.now(), is_up_to_date}));
  }

  result<http::response> passengers(http::request const& request) const {
    auto const is_up_to_date = catch_up();
    auto const chart = TRY(read_chart(request));
    auto out = fmt::format(R"({{"up_to_date":{},"passengers":[)", is_up_to_date);
    for (auto const& each : chart.tickets) {
      if (auto const who = deps_.accounts.find(each.ticket.passenger)) {
        out += out.back() == '[' ? "{\"ticket_id\":\"" : ",{\"ticket_id\":\"";
        append_text(out, each.id);
        out += "\",\"name\":";
        append_quoted(out, who->name);
        out += ",\"document_number\":";
        append_quoted(out, who->masked_number);
        out += '}';
      }
    }
    return private_json(200, out + "]}");
  }

  result<http::response> impact(http::request const& request) const {
    auto const chart = TRY(read_complete_chart(request));
    auto const counts = TRY(estimate(request, chart));
    return private_json(
        200, fmt::format(R"({{"passengers":{},"orders":{},"tickets":{},"without_place":{},)"
                         R"("waiting_orders":{}}})",
                         counts.passengers, counts.orders, counts.tickets, counts.without_place,
                         counts.waiting_orders));
  }

  result<http::response> manifest(http::request const& request) const {
    auto const extension = request.query_value("format").value_or("pdf");
    auto const format = sheets::format_named(extension);
    if (!format) return refuse(refusal_code::invalid_field, "format");
    auto const language = request.query_value("lang").value_or("zh");
    if (language != "zh" && language != "en") return refuse(refusal_code::invalid_field, "lang");
    auto const* const names = TRY(source_of_names(request));
    auto const chart = TRY(read_complete_chart(request));
    auto const list = manifest_of(chart, deps_.schedule, names,
                                  language == "zh" ? sheets::language::zh : sheets::language::en,
                                  deps_.time.now());
    auto file = private_json(200, *format == sheets::format::pdf
                                      ? manifest_pdf(list)
                                      : TRY(manifest_sheet(list, *format, deps_.scratch_folder)));
    file.content_type = sheets::content_type_of(*format);
    file.headers.emplace_back("Content-Disposition",
                              fmt::format(R"(attachment; filename="manifest-{}.{}")",
                                          to_text(chart.departure.id), extension));
    return file;
  }

 private:
  bool catch_up() const { return deps_.reporting.catch_up() && history_.catch_up(); }

  result<departure_chart> read_chart(http::request const& request) const {
    auto const id = parse_departure_id(request.captures.at(0));
    if (!id) return refuse(refusal_code::unknown_departure, "id");
    auto chart = deps_.reporting.read([&](sql::connection& db) {
      return read_departure_chart(db, history_.kept, deps_.schedule, *id);
    });
    if (!chart) return refuse(refusal_code::unknown_departure, "id");
    return *std::move(chart);
  }

  // For what people act on without a second look, where missing passengers would mislead.
  result<departure_chart> read_complete_chart(http::request const& request) const {
    if (!deps_.reporting.catch_up()) return refuse(deps_.reporting.reason_for_lag());
    TRY(history_.catch_up());
    return read_chart(request);
  }

  result<disruption_estimate> estimate(http::request const& request,
                                       departure_chart const& chart) const {
    auto const from = request.query_value("from");
    auto const to = request.query_value("to");
    if (auto const name = request.query_value("formation")) {
      if (from || to) return refuse(refusal_code::invalid_field, "formation");
      auto const index = deps_.schedule.formation_called(*name);
      if (!index) return refuse(refusal_code::unknown_formation, "formation");
      return estimate_coach_swap(chart, deps_.schedule.formations[*index]);
    }
    if (!from && !to) {
      return estimate_shortening(chart, {}, {});
    }
    auto const known = TRY(departure_of(deps_.schedule, request.captures.at(0), "id"));
    if (!std::ranges::equal(known.run->calls, chart.departure.route.run.stops, {}, &call::at,
                            [](itinerary_stop const& stop) { return stop.station.id; })) {
      return refuse(refusal_code::not_on_sale, "id");  // it keeps the stops of an older catalog
    }
    auto const part = TRY(stretch_between(deps_.schedule, *known.run, from, to, ""));
    return estimate_shortening(chart, part.from, part.to);
  }

  // Null if the request does not want names.
  result<identity const*> source_of_names(http::request const& request) const {
    if (!wants_manifest_names(request)) {
      if (request.query_value("names").value_or("false") != "false") {
        return refuse(refusal_code::invalid_field, "names");
      }
      return nullptr;
    }
    auto const caller = TRY(account_of(deps_.accounts, request));
    if (!deps_.accounts.access().may(caller, permission_of("getDeparturePassengers"))) {
      return refuse(refusal_code::not_allowed);
    }
    return &deps_.accounts;
  }

  // The board and the chart poll, so they are not logged each time.
  result<void> record_view(http::request const& request) const {
    views_.record({.at = deps_.time.now(),
                   .who = TRY(account_of(deps_.accounts, request)),
                   .peer = request.peer,
                   .what = "GET " + request.path,
                   .asked = {},
                   .status = 200,
                   .outcome = {}});
    return {};
  }

  board_dependencies deps_;
  v1::past_orders history_;
  mutable view_audit views_;
};

// The audit log keeps the path without its query.
std::string manifest_snapshot(http::request const& request) {
  return fmt::format(R"({{"names":{}}})", wants_manifest_names(request));
}

}  // namespace

route_table board_routes(board_dependencies const& deps, v1::past_orders const& history) {
  auto const handlers = std::make_shared<board_handlers const>(deps, history);
  auto const on = [&](worker_pool& pool, auto handle) -> http::handler {
    return [handlers, &pool, handle](http::request&& request, reply_to reply) {
      respond_from(pool, urgency::order_read, std::move(reply),
                   [handlers, handle, request = std::move(request)] {
                     return answer_of(std::invoke(handle, *handlers, request));
                   });
    };
  };
  return {
      {"GET",
       "/api/v1/admin/departures",
       {.access = needs("listDepartures"),
        .priority = urgency::money,
        .audit = {audit_mode::by_handler}},
       on(deps.lookups, &board_handlers::board)},
      {"GET",
       "/api/v1/admin/departures/{id}/chart",
       {.access = needs("getDepartureChart"),
        .priority = urgency::money,
        .audit = {audit_mode::by_handler}},
       on(deps.lookups, &board_handlers::chart)},
      {"GET",
       "/api/v1/admin/departures/{id}/impact",
       {.access = needs("getDepartureImpact"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only}},
       on(deps.lookups, &board_handlers::impact)},
      {"GET",
       "/api/v1/admin/departures/{id}/passengers",
       {.access = needs("getDeparturePassengers"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only}},
       on(deps.lookups, &board_handlers::passengers)},
      {"GET",
       "/api/v1/admin/departures/{id}/manifest",
       {.access = needs("getManifest"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only, manifest_snapshot}},
       on(deps.printers, &board_handlers::manifest)},
  };
}

}  // namespace chepiao::api::admin
