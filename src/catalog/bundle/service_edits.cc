#include "catalog/bundle/service_edits.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/service_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/departure_map.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Single departures are carried through an import by rules of their own.
bool is_single_departure(service const& run) {
  return run.is_extra || run.is_disputed || parse_day_service_key(run.key);
}

auto call_parts(call const& c) {
  return std::tie(c.at, c.arrives_s, c.departs_s, c.distance_m, c.boards, c.alights);
}

bool is_same_service(service const& a, service const& b) {
  return std::tie(a.numbers, a.kind, a.mode, a.line) ==
             std::tie(b.numbers, b.kind, b.mode, b.line) &&
         std::ranges::equal(a.calls, b.calls, {}, call_parts, call_parts);
}

bool has_changed(timetable const& edited, timetable const& previous, service const& old) {
  auto const& run = edited.services[position(old.id)];
  return !is_same_service(run, old) ||
         edited.formation_of(run).name != previous.formation_of(old).name ||
         edited.zones[run.zone] != previous.zones[old.zone] ||
         !same_days(defined_days(edited, run), defined_days(previous, old));
}

// A train that was renamed goes on using its first key, which a new one must then not get.
void mark_own_services(timetable& edited, timetable const& previous) {
  auto in_use = std::set<std::string_view>{};
  for (auto& run : edited.services) {
    if (run.calls.empty() || previous.find(run.id) != nullptr || is_single_departure(run)) continue;
    run.is_own = !edited.edited_services.contains(run.id);
    if (position(run.id) < previous.services.size()) continue;
    for (auto const& old :
         in_use.empty() ? std::span{previous.services} : std::span<service const>{}) {
      in_use.insert(usual_lasting_key(old));
    }
    if (in_use.contains(run.key)) {
      run.lasting_key = fmt::format("{}~{}", run.key, std::to_underlying(run.id));
    }
  }
}

}  // namespace

source_service source_form_of(timetable const& schedule, service const& run, calendar const& days) {
  auto out = source_service{run, schedule.formation_of(run).name, days, schedule.zones[run.zone]};
  out.run.formation = out.run.days = out.run.zone = 0;
  out.days.name.clear();
  return out;
}

bool differs_from_source(timetable const& schedule,
                         service const& run,
                         calendar const& days,
                         source_service const& source) {
  return !is_same_service(run, source.run) || schedule.formation_of(run).name != source.formation ||
         schedule.zones[run.zone] != source.zone || !same_days(days, source.days);
}

void record_service_edits(timetable& edited, timetable const& previous) {
  for (auto const& old : previous.services) {
    if (old.calls.empty() || old.is_own || is_single_departure(old) ||
        !has_changed(edited, previous, old)) {
      continue;
    }
    auto const source = source_form_of(previous, old, defined_days(previous, old));
    edited.edited_services.try_emplace(old.id, source).first->second.conflict_on.reset();
  }
  mark_own_services(edited, previous);
  std::erase_if(edited.edited_services, [&](auto const& each) {
    auto const* const run = edited.find(each.first);
    return run != nullptr &&
           !differs_from_source(edited, *run, defined_days(edited, *run), each.second);
  });
}

std::optional<timetable> as_in_source(timetable const& schedule, service_day today) {
  if (schedule.edited_services.empty() || schedule.formations.empty()) {
    return std::nullopt;
  }
  auto out = schedule;
  out.transfers = nullptr;
  for (auto const& [id, source] : schedule.edited_services) {
    auto& entry = out.services[position(id)];
    auto run = source.run;
    run.key = entry.key;
    copy_lasting_keys(entry, run);
    // A source seldom names these, and an import keeps those in force then.
    run.formation = out.formation_called(source.formation).value_or(0);
    auto days = source.days;
    if (!entry.calls.empty()) {
      days_around(schedule.calendars[entry.days], today).each([&](service_day day) {
        days.added.push_back(day);
      });
      std::tie(run.formation, run.kind, run.mode) =
          std::tie(entry.formation, entry.kind, entry.mode);
    }
    run.route = run.line.empty() ? run.route : route_of_line(out, run.line);
    run.zone = carry_zone(out, source.zone);
    run.days = static_cast<std::uint32_t>(out.calendars.size());
    out.calendars.push_back(normalized(std::move(days)));
    entry = std::move(run);
  }
  out.build_index();
  return out;
}

}  // namespace chepiao
