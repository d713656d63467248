#include <utility>

#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_places.h"
#include "server/common/answers.h"
#include "server/common/leg_text.h"
#include "server/common/place_counts_text.h"
#include "server/common/stretch.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {
namespace {

struct watched {
  known_departure departure;
  stretch_of_stops stretch;
};

result<watched> read(timetable const& schedule, http::request const& request) {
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

std::string counts_text(watch_availability const& with, watched const& what) {
  auto const& run = *what.departure.run;
  auto const* counts = with.sales.seats().find(what.departure.id);
  auto out = std::string{"{\"departure_id\":\""};
  out += to_text(what.departure.id);
  out += "\",\"from\":";
  out += with.names.station(run.calls[std::to_underlying(what.stretch.from)].at);
  out += ",\"to\":";
  out += with.names.station(run.calls[std::to_underlying(what.stretch.to)].at);
  append_stretch_status(out, with.schedule, what, counts);
  out += ",\"classes\":[";
  auto const now = with.time.now();
  auto const places =
      live_places{with.schedule, with.limits, with.quotas, now}.of(run, what.departure.id, counts);
  for (auto const& each : coaches_run(with.schedule, run, counts).classes) {
    out += out.back() == '[' ? "{\"class\":" : ",{\"class\":";
    append_quoted(out, with.schedule.place_classes[std::to_underlying(each.place_class)].code);
    out += ',';
    append_places(out, places, run, each, what.stretch.from, what.stretch.to);
    out += '}';
  }
  out += "]}";
  return out;
}

}  // namespace

void watch_availability::operator()(http::request request, reply_to reply) const {
  auto const what = read(schedule, request);
  if (!what) {
    return reply->respond(refused(what.error()));
  }
  auto stream = reply->stream();
  if (!stream) {
    return;
  }
  auto const followed = live.follow(
      what->departure.id, stream, [with = *this, what = *what] { return counts_text(with, what); });
  if (!followed) {
    stream->close();
  }
}

}  // namespace chepiao::api::v1
