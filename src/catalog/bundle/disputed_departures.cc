#include "catalog/bundle/disputed_departures.h"

#include <algorithm>
#include <map>
#include <utility>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/service_days.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

void remove_day(timetable& schedule, departure_id id) {
  auto& run = schedule.services[position(id.service)];
  auto day = day_set{.first = id.day};
  day.set(id.day);
  auto days = without_days(defined_days(schedule, run), day);
  set_service_days(schedule, run, std::move(days), exception_days(schedule, run));
  // Or the next import would take the missing day for the operator's choice.
  if (auto const edit = schedule.edited_services.find(id.service);
      edit != schedule.edited_services.end()) {
    edit->second.days = without_days(edit->second.days, day);
  }
}

}  // namespace

void keep_disputed(timetable& next,
                   timetable const& in_force,
                   std::span<disputed_departure const> all) {
  auto days = std::map<service_id, calendar>{};
  for (auto const& [departure, successor] : all) {
    if (next.runs(successor)) remove_day(next, successor);
    if (in_force.runs(departure)) days[departure.service].added.push_back(departure.day);
  }
  for (auto& [id, kept] : days) {
    auto run = *in_force.find(id);
    run.is_disputed = true;
    run.is_own = run.is_extra = false;
    carry_service(next, in_force, std::move(run), std::move(kept));
  }
}

}  // namespace chepiao
