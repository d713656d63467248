#include "retail/watch_rules/departure_window.h"

#include <algorithm>

namespace chepiao {
namespace {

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
    return minute >= from && minute <= until;
  }
  return (minute >= from && is_among_dates(dates, day)) ||
         (minute <= until && is_among_dates(dates, day + -1));
}

}  // namespace chepiao
