#pragma once

#include <string>

#include <date/tz.h>

#include "platform/base/instant.h"
#include "platform/base/service_day.h"

namespace chepiao {

// Null when the machine's zone table does not know the name.
date::time_zone const* find_zone(std::string const& iana_name);

// Noon of the day minus 12 hours: midnight but on days when the clocks change.
instant service_day_start(date::time_zone const&, service_day);

// When the clock shows this time, which may exceed 24 h. A time that is skipped is the first after
// the change, and one that comes twice is the first.
instant clock_instant(date::time_zone const&, service_day, seconds time);

// The first instant of the calendar day.
instant calendar_day_start(date::time_zone const&, service_day);

service_day calendar_day_of(date::time_zone const&, instant);
seconds utc_offset_at(date::time_zone const&, instant);

}  // namespace chepiao
