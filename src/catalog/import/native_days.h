#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The column `days` of services.csv (docs/reference/timetable-format.md): a list of weekdays, date
// ranges, and added and removed dates. Every item counts. The error is a finding's detail.
std::expected<calendar, std::string> parse_days(std::string_view);

}  // namespace chepiao
