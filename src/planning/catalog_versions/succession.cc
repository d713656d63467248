#include "planning/catalog_versions/succession.h"

#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/lines.h"
#include "catalog/timetable/service_mode.h"
#include "planning/catalog_versions/snapshot_builder.h"

namespace chepiao {
namespace {

// Appends the items that `items` lacks. A name can have moved to a newer id, and must stay unique.
template <typename Item>
void append_newer(std::vector<Item>& items,
                  std::vector<Item> const& newer,
                  std::string Item::* name) {
  auto taken = std::set<std::string>{};
  for (auto const& each : items) {
    taken.insert(each.*name);
  }
  for (auto id = items.size(); id < newer.size(); ++id) {
    auto& added = items.emplace_back(newer[id]);
    while (!taken.insert(added.*name).second) {
      added.*name += fmt::format("_{}", id);
    }
  }
}

std::shared_ptr<timetable const> with_all_ids(timetable schedule, timetable const& in_force) {
  auto const stations_before = schedule.stations.size();
  auto const services_before = schedule.services.size();
  append_newer(schedule.stations, in_force.stations, &station::code);
  append_newer(schedule.place_classes, in_force.place_classes, &place_class::code);
  append_newer(schedule.services, in_force.services, &service::key);
  for (auto id = stations_before; id < schedule.stations.size(); ++id) {
    schedule.stations[id].is_deleted = true;
  }
  for (auto id = services_before; id < schedule.services.size(); ++id) {
    schedule.services[id] = withdrawn_service(in_force, schedule.services[id]);
  }
  // Past sales name the newer lines and carriers.
  for (auto [id, route] : in_force.routes) {
    if (find_line(schedule, route.line) == nullptr) {
      route.id =
          unused_id(id, [&](std::string const& each) { return schedule.routes.contains(each); });
      schedule.routes.emplace(std::string{route.id}, std::move(route));
    }
  }
  schedule.carriers.insert(in_force.carriers.begin(), in_force.carriers.end());
  schedule.build_index();
  return std::make_shared<timetable const>(std::move(schedule));
}

}  // namespace

std::vector<catalog_problem> succession_problems(catalog_bundle const& previous,
                                                 catalog_bundle const& next,
                                                 instant now) {
  auto problems = text_problems(next);
  auto const& before = *previous.schedule;
  auto const require_ids = [&problems](char const* field, std::size_t had, std::size_t has) {
    if (has < had) {
      problems.push_back({.part = "timetable",
                          .field = field,
                          .code = "ids_dropped",
                          .message = fmt::format("the version in force has {} {}, and this one {}; "
                                                 "make it from the version in force",
                                                 had, field, has)});
    }
  };
  require_ids("stations", before.stations.size(), next.schedule->stations.size());
  require_ids("classes", before.place_classes.size(), next.schedule->place_classes.size());
  require_ids("services", before.services.size(), next.schedule->services.size());
  if (before.services.empty()) {
    return problems;  // nothing was ever for sale
  }
  for (auto& conflict : rulebook_conflicts(*previous.rules, *next.rules, before.today(now))) {
    auto set = conflict.substr(0, conflict.find(" ("));
    problems.push_back({.part = "rules",
                        .field = std::move(set),
                        .code = "rules_changed",
                        .message = std::move(conflict)});
  }
  return problems;
}

catalog_bundle rolled_back(catalog_bundle earlier, catalog_bundle const& in_force, instant now) {
  earlier.schedule = with_all_ids(*earlier.schedule, *in_force.schedule);
  auto const can_return =
      rulebook_conflicts(*in_force.rules, *earlier.rules, in_force.schedule->today(now)).empty();
  auto rules = can_return ? *earlier.rules : *in_force.rules;
  rules.bind(*earlier.schedule);
  earlier.rules = std::make_shared<rulebook const>(std::move(rules));
  return earlier;
}

}  // namespace chepiao
