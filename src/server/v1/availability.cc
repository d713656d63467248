#include <string>
#include <utility>

#include "contract/search.h"
#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "server/common/leg_text.h"
#include "server/common/place_counts_text.h"
#include "server/common/stretch.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"

namespace chepiao::api::v1 {
namespace {

struct watched {
  known_departure departure;
  stretch_of_stops stretch;
};

result<watched> read_watched(timetable const& schedule, http::request const& request) {
  auto const departure = TRY(departure_of(schedule, request.captures.at(0), "id"));
  auto const stretch = TRY(stretch_between(schedule, *departure.run, request.query_value("from"),
                                           request.query_value("to"), ""));
  return watched{.departure = departure, .stretch = stretch};
}

void append_stretch_status(std::string& out,
                           timetable const& schedule,
                           watched const& what,
                           free_counts const* counts) {
  auto const& [id, run] = what.departure;
  auto const [from, to] = what.stretch;
  auto const way = direct_journey{.departure = id,
                                  .from = from,
                                  .to = to,
                                  .departs = schedule.departs_at(*run, id.day, from),
                                  .arrives = schedule.arrives_at(*run, id.day, to)};
  append_live_status(out, status_of(counts, *run, from, to), way,
                     schedule.utc_offset(run->calls[std::to_underlying(from)].at, way.departs),
                     schedule.utc_offset(run->calls[std::to_underlying(to)].at, way.arrives));
}

std::string counts_text(app::catalog_resources const& version,
                        node_services const& node,
                        watched const& what) {
  auto const& catalog = *version.catalog;
  auto const& schedule = catalog.schedule();
  auto const& run = *what.departure.run;
  auto const* counts = node.inventory.seats().find(what.departure.id);
  auto out = std::string{"{\"departure_id\":\""};
  out += to_text(what.departure.id);
  out += "\",\"from\":";
  out += version.names.station(run.calls[std::to_underlying(what.stretch.from)].at);
  out += ",\"to\":";
  out += version.names.station(run.calls[std::to_underlying(what.stretch.to)].at);
  append_stretch_status(out, schedule, what, counts);
  out += ",\"classes\":[";
  auto const now = node.time.now();
  auto const places =
      live_places{version.rules, {sales_channel::web, now}}.of(run, what.departure.id, counts);
  for (auto const& each : coaches_run(schedule, run, counts).classes) {
    out += out.back() == '[' ? "{\"class\":" : ",{\"class\":";
    append_quoted(out, schedule.place_classes[std::to_underlying(each.place_class)].code);
    out += ',';
    append_places(out, places, run, each, what.stretch.from, what.stretch.to);
    out += '}';
  }
  out += "]}";
  return out;
}

void watch_availability(public_context const& c, reply_to const& reply) {
  auto const found = read_watched(c.schedule, c.request);
  if (!found) return reply->respond(refused(found.error()));
  auto const stream = reply->stream();
  if (!stream) return;
  // The stream outlives the context, but not the version.
  node_services const& node = c;
  auto const render = [&version = c.version, node, what = *found] {
    return counts_text(version, node, what);
  };
  if (!c.version.live.follow(found->departure.id, stream, render)) stream->close();
}

}  // namespace

void add_availability_endpoints(endpoint_table& table) {
  table.add_callback<op::watchAvailability>(watch_availability);
}

}  // namespace chepiao::api::v1
