#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "platform/base/passenger_type.h"

// What the files of fares call things.

namespace chepiao {

std::optional<passenger_type> passenger_by_name(std::string_view);  // "adult", "child" ...
std::optional<seat_position> berth_by_name(std::string_view);       // "lower", "middle", "upper"
std::optional<std::int32_t> clock_time(std::string_view);  // "06:30", up to "24:00"; seconds

}  // namespace chepiao
