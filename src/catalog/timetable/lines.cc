#include "catalog/timetable/lines.h"

#include <algorithm>
#include <set>

#include "catalog/timetable/name_pattern.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/timetable_index.h"

namespace chepiao {
namespace {

service const* entry_of(timetable const& schedule, service_id id) {
  return position(id) < schedule.services.size() ? &schedule.services[position(id)] : nullptr;
}

void complete_carrier(timetable& schedule, route_info& route) {
  auto& all = schedule.carriers;
  if (route.carrier.empty() && !route.agency_name.empty()) {
    auto const known = std::ranges::find_if(
        all, [&](auto const& each) { return each.second.source_name == route.agency_name; });
    route.carrier = known != all.end()
                        ? known->first
                        : unused_id(route.agency_id.empty() ? route.agency_name : route.agency_id,
                                    [&](std::string const& id) { return all.contains(id); });
  }
  if (!route.carrier.empty()) {
    all.try_emplace(route.carrier,
                    carrier_info{route.agency_name, route.agency_url, route.agency_name});
  }
}

}  // namespace

route_info const* find_line(timetable const& schedule, std::string_view line_id) {
  auto const route = schedule.lookup->line_routes.find(line_id);
  return route == schedule.lookup->line_routes.end() ? nullptr : &schedule.routes.at(route->second);
}

route_info const* line_of(timetable const& schedule, service_id id) {
  auto const* const run = entry_of(schedule, id);
  return run == nullptr ? nullptr : find_line(schedule, run->line);
}

carrier_info const* find_carrier(timetable const& schedule, std::string_view id) {
  auto const found = schedule.carriers.find(id);
  return found == schedule.carriers.end() ? nullptr : &found->second;
}

carrier_info const* carrier_of(timetable const& schedule, service_id id) {
  auto const* const run = entry_of(schedule, id);
  return run == nullptr ? nullptr : find_carrier(schedule, run->carrier);
}

std::string const* line_name_of(timetable const& schedule, service_id id) {
  auto const* const line = line_of(schedule, id);
  if (line == nullptr) return nullptr;
  auto const& own = entry_of(schedule, id)->line_name;
  return own.empty() ? &line->name() : &own;
}

std::string passenger_title(timetable const& schedule, service_id id, std::string const& number) {
  auto const* const name = line_name_of(schedule, id);
  return name != nullptr && entry_of(schedule, id)->number_assumed ? *name : number;
}

bool fits_kind(std::string_view condition, service const& run) {
  auto const names = [condition](std::string_view prefix, std::string const& id) {
    return !id.empty() && condition.starts_with(prefix) && condition.substr(prefix.size()) == id;
  };
  return fits_pattern(condition, run.kind) || names(kLinePrefix, run.line) ||
         names(kCarrierPrefix, run.carrier);
}

bool fits_kinds(std::span<std::string const> conditions, service const& run) {
  return conditions.empty() || std::ranges::any_of(conditions, [&](std::string const& each) {
           return fits_kind(each, run);
         });
}

std::string kind_condition_name(timetable const& schedule, std::string const& condition) {
  auto const text = std::string_view{condition};
  if (text.starts_with(kCarrierPrefix)) {
    auto const* const carrier = find_carrier(schedule, text.substr(kCarrierPrefix.size()));
    return carrier != nullptr ? carrier->name : condition;
  }
  for (auto const& [id, route] : schedule.routes) {
    if (route.kind == condition ||
        (text.starts_with(kLinePrefix) && text.substr(kLinePrefix.size()) == route.line)) {
      return route.name();
    }
  }
  return condition;
}

void complete_lines(timetable& schedule) {
  auto lines = std::set<std::string>{};
  for (auto& [id, route] : schedule.routes) {
    if (!lines.insert(route.line).second) {
      route.line.clear();  // a table may state one twice
    }
  }
  for (auto& [id, route] : schedule.routes) {
    if (route.line.empty()) {
      route.line = unused_id(id, [&](std::string const& each) { return lines.contains(each); });
      lines.insert(route.line);
    }
    if (route.kind.empty()) {
      route.kind = route.name();
    }
    complete_carrier(schedule, route);
  }
  for (auto& run : schedule.services) {
    if (!run.calls.empty()) {
      auto const* const route = schedule.route_of(run);
      run.line = route != nullptr ? route->line : std::string{};
      run.carrier = route != nullptr ? route->carrier : std::string{};
    }
  }
}

}  // namespace chepiao
