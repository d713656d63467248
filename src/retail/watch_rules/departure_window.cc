#include "retail/watch_rules/departure_window.h"

#include <algorithm>

namespace chepiao {
namespace {

constexpr auto kDayMinutes = 24 * 60;
constexpr auto kLastMinute = kDayMinutes - 1;  // time inputs have no 24:00

bool is_among_dates(std::span<service_day const> dates, service_day day) {
  return std::ranges::find(dates, day) != dates.end();
}

}  // namespace

std::vector<service_day> departure_window::boarding_days(std::span<service_day const> dates) const {
  auto out = std::vector<service_day>{};
  for (auto const date : dates) {
    for (auto const day : {date, date + (crosses_midnight() ? 1 : 0)}) {
      if (!is_among_dates(out, day)) {
        out.push_back(day);
      }
    }
  }
  return out;
}

bool departure_window::contains(std::span<service_day const> dates,
                                service_day day,
                                int minute) const {
  if (!crosses_midnight()) {
    return (from == 0 || minute >= from) && (until >= kLastMinute || minute <= until);
  }
  auto const is_open = [this](int at) { return at >= from && at <= until + kDayMinutes; };
  return (is_open(minute) && is_among_dates(dates, day)) ||
         (is_open(minute + kDayMinutes) && is_among_dates(dates, day + -1));
}

bool departure_window::arrives_in_time(int leaves, int arrives) const {
  if (!arrives_by) {
    return true;
  }
  auto const is_morning_after = crosses_midnight() && leaves < from;
  return arrives + (is_morning_after ? kDayMinutes : 0) <=
         *arrives_by + (*arrives_by <= from ? kDayMinutes : 0);
}

bool departure_window::has_limits() const {
  return from != 0 || until < kLastMinute || arrives_by.has_value();
}

}  // namespace chepiao
