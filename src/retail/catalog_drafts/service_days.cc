#include "retail/catalog_drafts/service_days.h"

#include <algorithm>

#include <fmt/format.h>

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

}  // namespace chepiao
