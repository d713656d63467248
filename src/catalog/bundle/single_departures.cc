#include "catalog/bundle/single_departures.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/bundle/service_days.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"

namespace chepiao {
namespace {

void run_only_on(timetable& schedule, service& run, service_day day) {
  set_service_days(schedule, run, {.from = {}, .until = {}, .added = {day}, .removed = {}}, {});
}

// The entry with this key, which is added if there is none.
service& service_entry(timetable& schedule, std::string const& key) {
  auto const found = std::ranges::find(schedule.services, key, &service::key);
  if (found != schedule.services.end()) {
    return *found;
  }
  auto& made = schedule.services.emplace_back();
  made.id = service_id{static_cast<std::uint32_t>(schedule.services.size() - 1)};
  made.key = key;
  return made;
}

// When it would leave without `keeps_clock_time`, which a single departure does not need.
instant usual_departure(timetable const& schedule, service run, service_day day) {
  run.keeps_clock_time = false;
  return schedule.departs_at(run, day, {});
}

service_id next_service_id(timetable const& schedule) {
  return service_id{static_cast<std::uint32_t>(schedule.services.size())};
}

}  // namespace

departure_id add_extra_departure(timetable& schedule, extra_departure extra, service_day today) {
  constexpr auto kKeptDays = 2 * timetable_builder::kLatestTimeS / kDayLengthS;
  auto made = service{};
  copy_train_identity(schedule.services[position(extra.like)], made);
  made.id = next_service_id(schedule);
  made.key = fmt::format("extra-{}-{}", to_compact_text(extra.day), std::to_underlying(made.id));
  made.numbers = {std::move(extra.number)};
  made.number_assumed = extra.number_assumed;
  made.formation = extra.formation;
  made.distance_usable = distances_usable(extra.calls);
  made.calls = std::move(extra.calls);
  made.is_extra = true;
  if (!extra.trip_id.empty()) {
    made.other_keys = {std::move(extra.trip_id)};
  }
  for (auto& run : schedule.services) {
    if (run.is_extra && !next_running_day(schedule.calendars[run.days], today + -kKeptDays)) {
      run = withdrawn_service(schedule, run);
    }
  }
  run_only_on(schedule, made, extra.day);
  return {schedule.services.emplace_back(std::move(made)).id, extra.day};
}

extra_departure copy_of_departure(timetable const& schedule, departure_id id, seconds later) {
  auto const& run = *schedule.find(id.service);
  auto const leaves = schedule.departs_at(run, id.day, {}) + later;
  auto const dwell = seconds{departure_s(run.calls.front()) - arrival_s(run.calls.front())};
  // Counted in instants, because the clocks may change between the two days.
  auto const shift_on = [&](service_day day) {
    return std::chrono::floor<seconds>(leaves - usual_departure(schedule, run, day));
  };
  auto day = schedule.today(leaves) + 1;
  while (seconds{departure_s(run.calls.front())} + shift_on(day) < dwell) {
    day = day + -1;
  }
  auto out = extra_departure{.like = run.id,
                             .day = day,
                             .calls = run.calls,
                             .number = run.numbers.front(),
                             .formation = run.formation,
                             .number_assumed = run.number_assumed};
  shift_times(out.calls, static_cast<std::int32_t>(shift_on(day).count()));
  for (auto& each : out.calls) {
    each.is_unplanned = false;  // no feed lists the copy
  }
  return out;
}

void trim_departure(extra_departure& extra, std::size_t first, std::size_t last) {
  auto& calls = extra.calls;
  calls.resize(last + 1);
  calls.erase(calls.begin(), calls.begin() + static_cast<std::ptrdiff_t>(first));
  auto const start_m = calls.front().distance_m;
  for (auto& each : calls) {
    auto const is_known = each.distance_m != kNoDistance && start_m != kNoDistance;
    each.distance_m = is_known ? each.distance_m - start_m : kNoDistance;
  }
  calls.front() = {.at = calls.front().at,
                   .departs_s = departure_s(calls.front()),
                   .distance_m = calls.front().distance_m};
  calls.back() = {.at = calls.back().at,
                  .arrives_s = arrival_s(calls.back()),
                  .distance_m = calls.back().distance_m};
}

departure_id shift_departure(timetable& schedule,
                             departure_id id,
                             seconds later,
                             service_day today) {
  auto const old = *schedule.find(id.service);
  auto const leaves = schedule.departs_at(old, id.day, {}) + later;
  auto const by_s = static_cast<std::int32_t>(
      std::chrono::floor<seconds>(leaves - usual_departure(schedule, old, id.day)).count());
  auto const named = parse_day_service_key(old.key);
  auto const is_single = old.is_extra || (named && named->second == id.day);
  auto const stays_in_day = arrival_s(old.calls.front()) + by_s >= 0;
  auto copy = copy_of_departure(schedule, id, later);
  auto& own = schedule.services[position(id.service)];
  if (is_single && stays_in_day) {
    shift_times(own.calls, by_s);
    own.keeps_clock_time = false;
    return id;
  }
  if (!is_single) {
    auto exceptions = exception_days(schedule, own);
    exceptions.push_back(id.day);
    set_service_days(schedule, own, defined_days(schedule, own), std::move(exceptions));
  }
  if (stays_in_day) {
    auto& changed = service_entry(schedule, day_service_key(old.key, id.day));
    copy_train_identity(old, changed);
    changed.lasting_key = lasting_key_of(old, id.day);
    changed.formation = old.formation;
    changed.distance_usable = old.distance_usable;
    changed.calls = old.calls;
    shift_times(changed.calls, by_s);
    run_only_on(schedule, changed, id.day);
    return {changed.id, id.day};
  }
  // No time lies before its service day. The lasting key lets its tickets find it on the day
  // before.
  auto const moved = add_extra_departure(schedule, std::move(copy), today);
  auto& made = schedule.services[position(moved.service)];
  made.key = predecessor_key(old.key, made.id);
  made.lasting_key = lasting_key_of(old, id.day);
  made.numbers = old.numbers;
  if (is_single) {
    schedule.services[position(id.service)] = withdrawn_service(schedule, old);
  }
  return moved;
}

}  // namespace chepiao
