#pragma once

#include <optional>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Is there a day on which both run?
bool have_common_day(calendar const&, calendar const&);

// Whether the patterns and the lists are equal.
bool same_days(calendar const&, calendar const&);

// Runs when either runs. Nothing when that needs too many single days (two long ranges that
// differ).
std::optional<calendar> union_of(calendar const&, calendar const&);

// Sorted lists without doubles and without entries that change nothing.
calendar normalized(calendar);

// Runs so many days later.
calendar shifted(calendar, std::int32_t days);

// Without a name, and without the days outside of the range.
calendar restricted(calendar, service_day from, service_day until);

// Without a name, and without these days.
calendar without_days(calendar, day_set const&);
// Runs on exactly these days.
calendar calendar_of(day_set const&);

// The first day on or after `from` on which it runs.
std::optional<service_day> next_running_day(calendar const&, service_day from);

// Nothing if it never runs.
std::optional<service_day> last_running_day(calendar const&);

// Days in [from, from + days) on which it runs.
int days_running(calendar const&, service_day from, int days);

}  // namespace chepiao
