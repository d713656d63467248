#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/timetable.h"

// The times and distances of the native format and the national tables.

namespace chepiao {

// True for a cell that is empty or holds only a placeholder: "-", "--", "--:--".
bool is_placeholder(std::string_view);

// "18:07" and "26:40:30": seconds after the service day's start, below 336 h.
cell_value<std::int32_t> parse_day_time(std::string_view);

// "1318" and "6.25": metres, rounded to the nearest.
cell_value<std::int32_t> parse_kilometres(std::string_view, comma_use = comma_use::unknown);

// Degrees. Nothing for two empty cells, and for 0,0, which writers put where they know nothing. The
// error is a finding's detail.
std::expected<std::optional<geo_point>, std::string> parse_location(std::string_view latitude,
                                                                    std::string_view longitude);

}  // namespace chepiao
