#include "catalog/timetable/service_mode.h"

#include <array>
#include <utility>

#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

transport_mode main_mode(timetable const& schedule) {
  auto const modes = modes_of(schedule);
  return modes.empty() ? transport_mode::rail : modes.front();
}

transport_mode mode_of_vehicle(timetable const& schedule, formation const& vehicle) {
  auto const name = lower_case(vehicle.name);
  if (name.starts_with("ferry")) {
    return transport_mode::ferry;
  }
  if (name.starts_with("bus") && !name.starts_with("business")) {
    return transport_mode::bus;
  }
  // "seat" is the one class of the coach preset.
  auto const& classes = schedule.place_classes;
  auto const is_for_roads = name.starts_with("coach") || name.starts_with("minibus") ||
                            (classes.size() == 1 && classes.front().code == "seat");
  return vehicle.coaches.size() == 1 && is_for_roads ? transport_mode::bus : transport_mode::rail;
}

}  // namespace

transport_mode mode_of(timetable const& schedule, service const& run) {
  if (run.mode) {
    return *run.mode;
  }
  if (run.calls.empty()) {
    return main_mode(schedule);  // withdrawn by a release that kept no mode
  }
  if (auto const* const route = schedule.route_of(run)) {
    return mode_of_route_type(route->type);
  }
  auto const named = parse_transport_mode(run.kind);
  return named ? *named : mode_of_vehicle(schedule, schedule.formation_of(run));
}

transport_mode mode_of(timetable const& schedule, service_id id) {
  return position(id) < schedule.services.size()
             ? mode_of(schedule, schedule.services[position(id)])
             : main_mode(schedule);
}

std::span<transport_mode const> modes_of(timetable const& schedule) {
  if (!schedule.lookup) {
    return {};
  }
  return schedule.lookup->modes;
}

transport_mode mode_of_route_type(std::int64_t route_type) {
  // Extended types come in hundreds: coach 2, bus 7, trolleybus 8, water 10, ferry 12, taxi 15.
  auto const group = route_type / 100;
  constexpr auto kWaterTaxi = 1502;
  if (route_type == 4 || group == 10 || group == 12 || route_type == kWaterTaxi) {
    return transport_mode::ferry;
  }
  auto const is_on_road =
      route_type == 3 || route_type == 11 || group == 2 || group == 7 || group == 8 || group == 15;
  return is_on_road ? transport_mode::bus : transport_mode::rail;
}

std::optional<transport_mode> parse_transport_mode(std::string_view text) {
  using synonym = std::pair<std::string_view, transport_mode>;
  using enum transport_mode;
  static constexpr auto kSynonyms = std::to_array<synonym>({{"train", rail},
                                                            {"铁路", rail},
                                                            {"火车", rail},
                                                            {"列车", rail},
                                                            {"coach", bus},
                                                            {"公路", bus},
                                                            {"汽车", bus},
                                                            {"大巴", bus},
                                                            {"巴士", bus},
                                                            {"boat", ferry},
                                                            {"ship", ferry},
                                                            {"轮渡", ferry},
                                                            {"渡轮", ferry},
                                                            {"客船", ferry}});
  auto const word = lower_case(text);
  for (auto const& [name, mode] : kSynonyms) {
    if (name == word) {
      return mode;
    }
  }
  return transport_mode_named(word);
}

service withdrawn_service(timetable const& schedule, service const& run) {
  auto out = service{};
  out.id = run.id;
  out.key = run.key;
  out.mode = run.calls.empty() ? run.mode : mode_of(schedule, run);
  out.number_assumed = run.number_assumed;
  out.line = run.line;
  out.line_name = run.line_name;
  out.carrier = run.carrier;
  copy_lasting_keys(run, out);
  return out;
}

}  // namespace chepiao
