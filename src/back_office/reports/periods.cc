#include "back_office/reports/periods.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace chepiao::reports {
namespace {

service_day as_service_day(std::chrono::sys_days day) {
  return {static_cast<std::int32_t>(day.time_since_epoch().count())};
}

}  // namespace

day_range period_around(service_day day, period_length length) {
  switch (length) {
    case period_length::day:
      return {day, day};
    case period_length::week:
      return {day + -weekday(day), day + (6 - weekday(day))};
    case period_length::month: {
      auto const date =
          std::chrono::year_month_day{std::chrono::sys_days{std::chrono::days{day.days}}};
      auto const month = date.year() / date.month();
      return {as_service_day(month / 1), as_service_day(month / std::chrono::last)};
    }
  }
  std::unreachable();
}

day_range period_before(service_day day, period_length length) {
  return period_around(period_around(day, length).from + -1, length);
}

std::vector<day_range> periods_of(day_range range, period_length length) {
  auto out = std::vector<day_range>{};
  for (auto day = range.from; day <= range.until; day = out.back().until + 1) {
    out.push_back({day, std::min(period_around(day, length).until, range.until)});
  }
  return out;
}

std::size_t period_index(std::span<day_range const> periods, service_day day) {
  return static_cast<std::size_t>(std::ranges::lower_bound(periods, day, {}, &day_range::until) -
                                  periods.begin());
}

std::string range_text(day_range range) {
  return range.from == range.until ? to_text(range.from)
                                   : to_text(range.from) + " – " + to_text(range.until);
}

}  // namespace chepiao::reports
