#include "catalog/bundle/service_days.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/timetable/calendar_math.h"

namespace chepiao {

std::optional<std::uint32_t> calendar_named(timetable const& schedule, std::string_view name) {
  auto const found = std::ranges::find(schedule.calendars, name, &calendar::name);
  if (name.empty() || found == schedule.calendars.end()) {
    return std::nullopt;
  }
  return static_cast<std::uint32_t>(found - schedule.calendars.begin());
}

bool is_shared(calendar const& days) {
  return !days.name.empty() && days.name.front() != kExceptionMark;
}

calendar shared_or_same(timetable const& schedule, calendar const& days) {
  auto const index = is_shared(days) ? calendar_named(schedule, days.name) : std::nullopt;
  return index ? schedule.calendars[*index] : days;
}

calendar const& defined_days(timetable const& schedule, service const& run) {
  auto const& own = schedule.calendars[run.days];
  return own.name.empty() ? own : schedule.calendars[calendar_named(schedule, own.name).value()];
}

std::vector<service_day> exception_days(timetable const& schedule, service const& run) {
  auto const& own = schedule.calendars[run.days];
  auto const& defined = defined_days(schedule, run);
  if (&own == &defined) {
    return {};
  }
  auto out = own.removed;
  out.insert(out.end(), defined.added.begin(), defined.added.end());
  std::erase_if(out, [&](service_day day) { return !defined.runs_on(day) || own.runs_on(day); });
  std::ranges::sort(out);
  return out;
}

std::string day_service_key(std::string_view service_key, service_day day) {
  return fmt::format("{}{}{}", service_key, kExceptionMark, to_compact_text(day));
}

std::optional<std::pair<std::string_view, service_day>> parse_day_service_key(
    std::string_view key) {
  auto const mark = key.rfind(kExceptionMark);
  auto const day =
      mark == key.npos ? std::nullopt : parse_compact_service_day(key.substr(mark + 1));
  return day ? std::optional{std::pair{key.substr(0, mark), *day}} : std::nullopt;
}

void set_service_days(timetable& schedule,
                      service& run,
                      calendar days,
                      std::vector<service_day> exceptions) {
  auto& all = schedule.calendars;
  if (!is_shared(days)) {
    days.name = exceptions.empty() ? std::string{} : kExceptionMark + run.key;
  }
  run.days = calendar_named(schedule, days.name).value_or(static_cast<std::uint32_t>(all.size()));
  (run.days == all.size() ? all.emplace_back() : all[run.days]) = days;
  if (!exceptions.empty()) {
    std::ranges::sort(exceptions);
    std::erase_if(days.added,
                  [&](service_day day) { return std::ranges::binary_search(exceptions, day); });
    days.removed.insert(days.removed.end(), exceptions.begin(), exceptions.end());
    run.days = static_cast<std::uint32_t>(all.size());
    all.push_back(normalized(std::move(days)));
  }
}

void copy_train_identity(service const& from, service& to) {
  to.numbers = from.numbers;
  to.number_assumed = from.number_assumed;
  to.kind = from.kind;
  to.mode = from.mode;
  to.route = from.route;
  to.line = from.line;
  to.line_name = from.line_name;
  to.carrier = from.carrier;
  to.zone = from.zone;
  to.direction = from.direction;
  to.headsign = from.headsign;
}

}  // namespace chepiao
