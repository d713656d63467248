#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "platform/base/service_day.h"

// Days, weeks from Monday to Sunday, and calendar months.

namespace chepiao::reports {

enum class period_length : std::uint8_t { day, week, month };

struct day_range {
  service_day from;
  service_day until;  // inclusive
  friend bool operator==(day_range const&, day_range const&) = default;
};

day_range period_around(service_day, period_length);
// The last period that has ended by that day.
day_range period_before(service_day, period_length);

// The periods that cover the range, with the first and the last cut to it.
std::vector<day_range> periods_of(day_range, period_length);
// Requires that one of them has the day.
std::size_t period_index(std::span<day_range const> periods, service_day);

// "2026-12-01 – 2026-12-31", or one date.
std::string range_text(day_range);

}  // namespace chepiao::reports
