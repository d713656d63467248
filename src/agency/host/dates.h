#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao::host {

// Days and times as agencies write them.

std::string short_date(service_day);             // "25NOV"
std::string long_date(service_day);              // "25NOV26"
std::string_view weekday_in_two(service_day);    // "WE"
std::string_view weekday_in_three(service_day);  // "WED"

// "25NOV" (the next one), "25NOV26", "2026-11-25"; "." is today, "+" tomorrow, "-" yesterday.
std::optional<service_day> date_in(std::string_view, service_day today);
// "0930" or "09:30" as minutes of the day.
std::optional<int> time_in(std::string_view);

// What a clock on the wall shows.
struct wall_time {
  service_day day;
  int minutes = 0;
};
wall_time wall_time_of(instant, seconds utc_offset);
std::string in_digits(int minutes);  // "0930"

}  // namespace chepiao::host
