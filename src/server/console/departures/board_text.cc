#include "server/console/departures/board_text.h"

#include <iterator>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/position.h"
#include "platform/text/json_text.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api {
namespace {

std::string_view phase_name(departure_phase phase) {
  switch (phase) {
    case departure_phase::scheduled:
      return "scheduled";
    case departure_phase::under_way:
      return "under_way";
    case departure_phase::finished:
      return "finished";
  }
  std::unreachable();
}

std::string_view board_status_name(departure_record const& d) {
  if (d.is_cancelled()) {
    return "cancelled";
  }
  return d.is_shortened() ? "shortened" : "runs";
}

}  // namespace

void append_board_stop(std::string& out, departure_record const& d, stop_index at) {
  auto const& stop = d.route.run.stops.at(position(at));
  out += "{\"station\":";
  append_station(out, stop.station);
  if (at != stop_index{}) {
    out += ",\"arrives_at\":";
    append_time(out, d.arrives_at(at), seconds{stop.arrival_offset_s});
  }
  if (position(at) + 1 < d.stops) {
    out += ",\"departs_at\":";
    append_time(out, d.departs_at(at), seconds{stop.departure_offset_s});
  }
  if (d.status.skips(at)) {
    out += ",\"skipped\":true";
  }
  if (auto const late = d.status.arrival_delay_at(at); late != d.status.delay_at(at)) {
    fmt::format_to(std::back_inserter(out), R"(,"arrival_delay_minutes":{})", late.count() / 60);
  }
  if (auto const platform = d.status.platform_at(at); !platform.empty()) {
    out += ",\"platform\":";
    append_quoted(out, platform);
  }
  fmt::format_to(std::back_inserter(out), R"(,"delay_minutes":{},"served":{}}})",
                 d.status.delay_at(at).count() / 60, d.carries(at, at));
}

void append_board_entry(std::string& out, board_entry const& entry, instant now) {
  auto const& d = entry.departure;
  auto const sums = occupancy_of(d);
  auto const last = stop_index{static_cast<std::uint16_t>(d.stops - 1)};
  fmt::format_to(std::back_inserter(out), R"({{"departure_id":"{}","date":"{}","service":)",
                 to_text(d.id), to_text(d.id.day));
  append_quoted(out, train_title(d.route.run.numbers));
  out += ",\"kind\":";
  append_quoted(out, d.route.run.kind);
  out += ",\"origin\":";
  append_board_stop(out, d, d.is_cancelled() ? stop_index{} : d.runs_from);
  out += ",\"terminus\":";
  append_board_stop(out, d, d.is_cancelled() ? last : d.runs_to);
  out += ",\"stop\":";
  append_board_stop(out, d, entry.stop);
  auto const is_reported_cancelled = !d.is_cancelled() && d.status.skips_all(d.stops);
  fmt::format_to(std::back_inserter(out), R"(,"reported_cancelled":{},"skipped_stops":{})",
                 is_reported_cancelled,
                 is_reported_cancelled || d.is_cancelled() ? 0 : d.status.skipped.size());
  fmt::format_to(std::back_inserter(out),
                 R"(,"status":"{}","phase":"{}","delay_minutes":{},"sales_closed":{},"seats":{},)"
                 R"("sold":{},"held":{},"peak":{},"peak_permille":{},"load_permille":{},)"
                 R"("waiting_orders":{},"waiting_passengers":{}}})",
                 board_status_name(d), phase_name(phase_of(d, now)), longest_delay(d).count() / 60,
                 d.status.sales_closed || is_reported_cancelled, sums.seats, d.sold, d.held,
                 sums.peak, sums.peak_permille(), sums.load_permille(), d.waiting_orders,
                 d.waiting_passengers);
}

}  // namespace chepiao::api
