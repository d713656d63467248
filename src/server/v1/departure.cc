#include <algorithm>

#include "catalog/timetable/english_name.h"
#include "platform/text/json_text.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/live_status.h"
#include "sales/availability/sale_start.h"
#include "server/common/answers.h"
#include "server/common/leg_status_text.h"
#include "server/common/stretch.h"
#include "server/v1/search_routes.h"

namespace chepiao::api::v1 {
namespace {

// What was announced, and which stops are served.
struct departure_state {
  departure_status announced;
  stretch runs;

  bool serves(stop_index stop) const {
    return runs.from < runs.to && runs.from <= stop && stop <= runs.to && !announced.skips(stop);
  }
  bool is_late() const {
    for (auto i = std::to_underlying(runs.from); i <= std::to_underlying(runs.to); ++i) {
      auto const stop = stop_index{i};
      if (serves(stop) &&
          std::max(announced.delay_at(stop), announced.arrival_delay_at(stop)) > seconds{0}) {
        return true;
      }
    }
    return false;
  }
};

departure_state state_of(free_counts const* counts, service const& run) {
  auto const status = announced_status(counts, run);
  return {.announced = status ? *status : departure_status{}, .runs = running_part(counts, run)};
}

void append_status(std::string& out, bool is_served, bool is_late) {
  out += ",\"status\":";
  append_quoted(out, status_name(!is_served, is_late));
}

void append_stops(std::string& out,
                  timetable const& schedule,
                  known_departure const& departure,
                  departure_state const& state) {
  auto const& calls = departure.run->calls;
  for (auto i = std::size_t{0}; i < calls.size(); ++i) {
    auto const& at = *schedule.find(calls[i].at);
    auto const stop = stop_index{static_cast<std::uint16_t>(i)};
    auto const arrives_s = i == 0 ? kNoTime : calls[i].arrives_s;
    auto const departs_s = i + 1 == calls.size() ? kNoTime : calls[i].departs_s;
    auto const arrives = schedule.arrives_at(*departure.run, departure.id.day, stop);
    auto const departs = schedule.departs_at(*departure.run, departure.id.day, stop);
    auto const append_when = [&](std::int32_t known_s, instant when) {
      if (known_s == kNoTime) {
        out += "null";
      } else {
        append_time(out, when, schedule.utc_offset(calls[i].at, when));
      }
    };
    out += i == 0 ? "{\"code\":" : ",{\"code\":";
    append_quoted(out, at.code);
    out += ",\"name\":";
    append_quoted(out, at.name);
    out += ",\"name_en\":";
    append_quoted(out, english_name(at));
    out += ",\"arrives_at\":";
    append_when(arrives_s, arrives);
    out += ",\"departs_at\":";
    append_when(departs_s, departs);
    auto const delay = state.serves(stop) ? state.announced.delay_at(stop) : seconds{0};
    auto const arrival_delay =
        state.serves(stop) ? state.announced.arrival_delay_at(stop) : seconds{0};
    append_status(out, state.serves(stop), std::max(delay, arrival_delay) > seconds{0});
    out += ",\"expected_arrives_at\":";
    append_when(arrives_s, arrives + arrival_delay);
    out += ",\"expected_departs_at\":";
    append_when(departs_s, departs + delay);
    if (auto const platform = state.announced.platform_at(stop); !platform.empty()) {
      out += ",\"platform\":";
      append_quoted(out, platform);
    }
    out += ",\"distance_km\":";
    if (departure.run->distance_usable && calls[i].distance_m != kNoDistance) {
      append_number(out, (calls[i].distance_m + 500) / 1000);
    } else {
      out += "null";
    }
    out += ",\"boards\":";
    out += json_bool(calls[i].boards);
    out += ",\"alights\":";
    out += json_bool(calls[i].alights);
    out += '}';
  }
}

void append_classes(std::string& out, wire_names const& names, formation const& coaches) {
  for (auto const& each : coaches.classes) {
    out += &each == coaches.classes.data() ? "{" : ",{";
    out += names.place_class(each.place_class);
    out += ",\"seats\":";
    append_number(out, each.seats.size());
    out += '}';
  }
}

bool has_seats_in(class_seats const& of, std::size_t coach_position) {
  for (auto const& seat : of.seats) {
    if (seat.coach == coach_position) {
      return true;
    }
  }
  return false;
}

void append_coaches(std::string& out, timetable const& schedule, formation const& of) {
  for (auto i = std::size_t{0}; i < of.coaches.size(); ++i) {
    out += i == 0 ? "{\"number\":" : ",{\"number\":";
    append_quoted(out, of.coaches[i].number);
    out += ",\"type\":";
    append_quoted(out, of.coaches[i].type_name);
    out += ",\"classes\":[";
    for (auto const& each : of.classes) {
      if (has_seats_in(each, i)) {
        out += out.back() == '[' ? "" : ",";
        append_quoted(out, schedule.place_classes[std::to_underlying(each.place_class)].code);
      }
    }
    out += "]}";
  }
}

}  // namespace

outcome get_departure::operator()(http::request const& request) const {
  auto const departure = TRY(departure_of(schedule, request.captures.at(0), "id"));
  auto const* const counts = sales.seats().find(departure.id);
  auto const& coaches = coaches_run(schedule, *departure.run, counts);
  auto const state = state_of(counts, *departure.run);
  auto const is_reported_cancelled = state.announced.skips_all(departure.run->calls.size());
  auto const runs = state.runs.from < state.runs.to && !is_reported_cancelled;
  auto const now = time.now();
  auto const start = sale_start{schedule, limits, now};
  auto const on_sale = runs && !state.announced.sales_closed &&
                       departure.id.day <= start.last_day() &&
                       !start(*departure.run, departure.id, stop_index{0}) &&
                       schedule.departs_at(*departure.run, departure.id.day, stop_index{0}) +
                               state.announced.delay_at({}) >
                           now;
  auto out = std::string{"{\"departure_id\":\""};
  out += to_text(departure.id);
  out += "\",\"date\":\"";
  out += to_text(departure.id.day);
  out += "\",";
  out += names.service(departure.run->id);
  out += ",\"formation\":";
  append_quoted(out, coaches.name);
  append_status(out, runs, state.is_late());
  out += ",\"sales_closed\":";
  out += json_bool(state.announced.sales_closed || is_reported_cancelled);
  out += ",\"stops\":[";
  append_stops(out, schedule, departure, state);
  out += "],\"classes\":[";
  append_classes(out, names, coaches);
  out += "],\"coaches\":[";
  append_coaches(out, schedule, coaches);
  out += "],\"on_sale\":";
  out += json_bool(on_sale);
  out += ",\"formation_assumed\":";
  out += json_bool(coaches.assumed);
  out += ",\"fares_assumed\":";
  out += json_bool(prices.assumed);
  out += ",\"number_assumed\":";
  out += json_bool(departure.run->number_assumed);
  out += '}';
  return private_json(200, std::move(out));
}

}  // namespace chepiao::api::v1
