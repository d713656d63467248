#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The ends of a calendar that has none.
constexpr auto kFirstCalendarDay = service_day{0};
constexpr auto kLastCalendarDay = service_day{84'005};  // 2199-12-31

// The column `days` of services.csv (docs/reference/timetable-format.md): a list of weekdays, date
// ranges, and added and removed dates. Every item counts. The error is a finding's detail.
std::expected<calendar, std::string> parse_days(std::string_view);

// The text that parse_days reads as the same days, as far as they lie in 1970 to 2199.
std::string days_text(calendar const&);

}  // namespace chepiao
