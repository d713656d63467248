#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "platform/text/json_text.h"
#include "sales/live_catalog/itinerary_of.h"
#include "server/common/answers.h"
#include "server/common/json_body.h"
#include "server/common/leg_facts_text.h"
#include "server/common/stretch.h"
#include "server/console/departure_routes.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kTextBytesMax = std::size_t{64};
constexpr auto kStationBytesMax = std::size_t{256};

std::string_view run_status(itinerary const& route, departure_view const& d) {
  if (d.is_closed) {
    return "over";
  }
  if (d.runs_from == d.runs_to) {
    return "cancelled";
  }
  auto const whole =
      d.runs_from == stop_index{} && std::to_underlying(d.runs_to) + 1U >= route.stops.size();
  return whole ? "runs" : "shortened";
}

// Without a recorded route the view's stops may be those of another catalog version.
void append_stop(std::string& out, itinerary const& route, stop_index at) {
  auto const n = std::min<std::size_t>(std::to_underlying(at), route.stops.size() - 1);
  append_station(out, route.stops[n].station);
}

void append_announcements(std::string& out,
                          itinerary const& route,
                          departure_status const& status) {
  out += ",\"sales_closed\":";
  out += json_bool(status.sales_closed || status.skips_all(route.stops.size()));
  out += ",\"stops\":[";
  for (auto i = std::size_t{0}; i < route.stops.size(); ++i) {
    auto const at = stop_index{static_cast<std::uint16_t>(i)};
    out += i == 0 ? "{\"station\":" : ",{\"station\":";
    append_stop(out, route, at);
    out += ",\"delay_minutes\":";
    append_number(out, status.delay_at(at).count() / 60);
    out += status.skips(at) ? ",\"skipped\":true" : "";
    if (auto const platform = status.platform_at(at); !platform.empty()) {
      out += ",\"platform\":";
      append_quoted(out, platform);
    }
    out += '}';
  }
  out += ']';
}

// One entry for the seats of a coach that are blocked on the same stretch.
void append_blocks(std::string& out, itinerary const& route, std::vector<seat_block> blocks) {
  auto const group = [](seat_block const& b) { return std::tie(b.coach, b.from, b.to); };
  std::ranges::stable_sort(blocks, {}, group);
  out += ",\"blocked\":[";
  for (auto i = std::size_t{0}; i < blocks.size(); ++i) {
    if (i == 0 || group(blocks[i]) != group(blocks[i - 1])) {
      out += i == 0 ? "{\"coach\":" : "]},{\"coach\":";
      append_quoted(out, blocks[i].coach);
      out += ",\"from\":";
      append_stop(out, route, blocks[i].from);
      out += ",\"to\":";
      append_stop(out, route, blocks[i].to);
      out += ",\"seats\":[";
    } else {
      out += ',';
    }
    append_quoted(out, blocks[i].label);
  }
  out += blocks.empty() ? "]" : "]}]";
}

std::string run_text(get_run const& with, known_departure const& known, departure_view const& d) {
  auto const route =
      d.route ? d.route->run : itinerary_of(with.schedule, *known.run, known.id.day).run;
  auto out = std::string{"{\"departure_id\":\""};
  out += to_text(known.id);
  out += "\",";
  out += with.names.service(known.id.service);
  out += ",\"status\":\"";
  out += run_status(route, d);
  out += "\",\"runs_from\":";
  append_stop(out, route, d.runs_from);
  out += ",\"runs_to\":";
  append_stop(out, route, d.runs_to);
  out += ",\"formation\":";
  append_quoted(out,
                d.formation.empty() ? with.schedule.formation_of(*known.run).name : d.formation);
  out += ",\"tickets\":";
  append_number(out, d.tickets);
  out += ",\"waiting\":";
  append_number(out, d.waiting);
  out += ",\"settled\":";
  out += json_bool(d.is_settled);
  append_announcements(out, route, d.status);
  append_blocks(out, route, d.blocks);
  out += '}';
  return out;
}

void tell(get_run const& with, known_departure known, reply_to reply) {
  with.sales.find_departure(
      known.id, [with, known, reply = std::move(reply)](result<departure_view> found) mutable {
        reply->respond(found ? private_json(200, run_text(with, known, *found))
                             : refused(found.error()));
      });
}

result<std::vector<departure_id>> read_replacements(json_fields const& fields) {
  auto out = std::vector<departure_id>{};
  if (!fields.has("move_to")) {
    return out;
  }
  auto const* list = TRY(fields.list("move_to", 0, kReplacementsMax));
  for (auto i = std::size_t{0}; i < list->size(); ++i) {
    auto const* text = (*list)[i].if_string();
    auto const id = text != nullptr ? parse_departure_id(*text) : std::nullopt;
    if (!id) return refuse(refusal_code::unknown_departure, path_in("move_to", i));
    out.push_back(*id);
  }
  return out;
}

struct change_wanted {
  known_departure departure;
  command_body asked;
};

result<change_wanted> read(change_run const& with, http::request const& request) {
  auto const departure = TRY(departure_of(with.run.schedule, request.captures.at(0), "id"));
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  auto const fields = json_fields{body, ""};
  switch (with.change) {
    case change_run::how::cancel:
      TRY(fields.only({"move_to"}));
      return change_wanted{departure,
                           cancel_departure{departure.id, TRY(read_replacements(fields))}};
    case change_run::how::shorten: {
      TRY(fields.only({"from", "to", "move_to"}));
      auto const from = TRY(fields.text("from", kStationBytesMax));
      auto const to = TRY(fields.text("to", kStationBytesMax));
      auto const part = TRY(stretch_between(with.run.schedule, *departure.run, from, to, ""));
      auto const& calls = departure.run->calls;
      auto const stations = station_pair{calls[std::to_underlying(part.from)].at,
                                         calls[std::to_underlying(part.to)].at};
      return change_wanted{departure, shorten_departure{departure.id, part.from, part.to,
                                                        TRY(read_replacements(fields)), stations}};
    }
    case change_run::how::restock: {
      TRY(fields.only({"formation", "move_to"}));
      auto const name = TRY(fields.text("formation", kTextBytesMax));
      return change_wanted{departure, restock_departure{departure.id, std::string{name},
                                                        TRY(read_replacements(fields))}};
    }
  }
  std::unreachable();
}

result<change_wanted> read(operate_run const& with, http::request const& request) {
  auto const departure = TRY(departure_of(with.run.schedule, request.captures.at(0), "id"));
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  return change_wanted{departure,
                       TRY(read_day_operation(with.run.schedule, departure, with.operation, body))};
}

void submit_change(get_run const& run, result<change_wanted> wanted, reply_to reply) {
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  run.sales.submit_operation(std::move(wanted->asked),
                             [with = run, departure = wanted->departure,
                              reply = std::move(reply)](result<void> done) mutable {
                               if (!done) {
                                 return reply->respond(refused(done.error()));
                               }
                               tell(with, departure, std::move(reply));
                             });
}

}  // namespace

void get_run::operator()(http::request const& request, reply_to reply) const {
  auto const departure = departure_of(schedule, request.captures.at(0), "id");
  if (!departure) {
    return reply->respond(refused(departure.error()));
  }
  tell(*this, *departure, std::move(reply));
}

void change_run::operator()(http::request const& request, reply_to reply) const {
  submit_change(run, read(*this, request), std::move(reply));
}

void operate_run::operator()(http::request const& request, reply_to reply) const {
  submit_change(run, read(*this, request), std::move(reply));
}

void get_formations::operator()(http::request const&, reply_to reply) const {
  auto out = std::string{"{\"formations\":["};
  for (auto const& each : schedule.formations) {
    // A formation is there twice if some services have it only by assumption.
    if (&schedule.formations[*schedule.formation_called(each.name)] != &each) {
      continue;
    }
    out += out.back() == '[' ? "{\"name\":" : ",{\"name\":";
    append_quoted(out, each.name);
    out += ",\"seats\":";
    append_number(out, each.seat_count());
    out += '}';
  }
  out += "]}";
  reply->respond(private_json(200, std::move(out)));
}

}  // namespace chepiao::api::admin
