#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <variant>

#include "platform/text/json_fields.h"
#include "sales/command/refusals.h"
#include "server/common/place_lookup.h"
#include "server/console/departures/day_commands.h"

namespace chepiao::api::console {

result<stop_ref> first_call_at(timetable const& schedule,
                               known_departure departure,
                               std::string_view name,
                               char const* field,
                               std::size_t first) {
  auto const stations = TRY(stations_named(schedule, name, field));
  auto const& calls = departure.run->calls;
  for (auto i = first; i < calls.size(); ++i) {
    if (std::ranges::find(stations, calls[i].at) != stations.end()) {
      return stop_ref{.station = calls[i].at, .index = stop_index{static_cast<std::uint16_t>(i)}};
    }
  }
  return refuse(refusal_code::not_served, field);
}

result<std::vector<departure_id>> replacement_departures(
    std::optional<std::vector<boost::json::value>> const& move_to) {
  auto out = std::vector<departure_id>{};
  if (!move_to) return out;
  for (auto const& each : *move_to) {
    auto const id = each.is_string() ? parse_departure_id(each.get_string()) : std::nullopt;
    if (!id) return refuse(refusal_code::unknown_departure, path_in("move_to", out.size()));
    out.push_back(*id);
  }
  return out;
}

result<command_body> delay_command(timetable const& schedule,
                                   known_departure departure,
                                   contract::DelayRun const& body) {
  auto from = stop_ref{.station = departure.run->calls.front().at, .index = {}};
  if (body.from) from = TRY(first_call_at(schedule, departure, *body.from, "from"));
  return delay_departure{.departure = departure.id,
                         .delays = {{from, std::chrono::minutes{std::int64_t{body.minutes}}}}};
}

result<command_body> platform_command(timetable const& schedule,
                                      known_departure departure,
                                      contract::SetPlatform const& body) {
  auto const stop = TRY(first_call_at(schedule, departure, body.station, "station"));
  return set_platform{
      .departure = departure.id, .stop = stop, .platform = body.platform.value_or("")};
}

result<command_body> block_seats_command(timetable const& schedule,
                                         known_departure departure,
                                         contract::BlockSeats const& body) {
  auto out = block_seats{.departure = departure.id, .seats = {}, .blocked = true};
  for (auto const& each : body.seats) {
    auto& name = out.seats.emplace_back();
    name.coach = each.coach;
    if (each.seat) name.label = *each.seat;
  }
  if (body.from) out.from = TRY(first_call_at(schedule, departure, *body.from, "from"));
  auto const next = out.from ? std::to_underlying(out.from->index) + 1U : 1U;
  if (body.to) out.to = TRY(first_call_at(schedule, departure, *body.to, "to", next));
  return out;
}

result<command_body> release_seats_command(timetable const& schedule,
                                           known_departure departure,
                                           contract::BlockSeats const& body) {
  auto out = block_seats_command(schedule, departure, body);
  if (out) std::get<block_seats>(*out).blocked = false;
  return out;
}

result<command_body> close_sales_command(timetable const&,
                                         known_departure departure,
                                         contract::Empty const&) {
  return set_sales_closed{.departure = departure.id, .closed = true};
}

result<command_body> open_sales_command(timetable const&,
                                        known_departure departure,
                                        contract::Empty const&) {
  return set_sales_closed{.departure = departure.id, .closed = false};
}

}  // namespace chepiao::api::console
