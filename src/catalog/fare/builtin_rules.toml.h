#pragma once

// The built-in after-sale rules, in the format of docs/reference/timetable-format.md: 12306's
// published ones. A set that tickets were sold under never changes; a release that knows better
// adds a set.

namespace chepiao {

inline constexpr char kBuiltinRules[] = R"toml(
# The Spring Festival travel period of each year. That of 2027 is counted as the others were, from
# fifteen days before the new year on for forty days; the announced one takes its place.
[[festival]]
name = "spring_festival"
periods = [
  { from = 2024-01-26, until = 2024-03-05 },
  { from = 2025-01-14, until = 2025-02-22 },
  { from = 2026-02-02, until = 2026-03-13 },
  { from = 2027-01-22, until = 2027-03-02 },
]

# Guangzhou - Shenzhen - Hong Kong: journeys from or to Hong Kong West Kowloon.
[[set]]
id = 3
name = "12306, cross-border line"
valid_from = 2018-09-23
stations = ["XJA"]
[set.refund]
rounding = { step = 100, mode = "down" }
last_moment = "30min"
last_moment_from = [{ stations = ["XJA"], last_moment = "45min" }]
changed_tickets = "refused"
tiers = [
  { at_least = "8d", percent = 5 },
  { at_least = "48h", percent = 30 },
  { at_least = "0h", percent = 50 },
]
[set.change]
times = "once"
last_moment = "30min"
last_moment_from = [{ stations = ["XJA"], last_moment = "45min" }]
after_departure = "refused"
cheaper = "whole"
boarding_station = "kept"
destination = "kept"
tiers = [{ percent = 0 }]

[[set]]
id = 2
name = "12306"
valid_from = 2020-05-10
[set.refund]
days_are = "hours"                        # whether days or hours is not published
rounding = { step = 50, mode = "half_up" }
minimum = 200
eight_day_stain_percent = 5
festival_stain_percent = 20
tiers = [
  { at_least = "8d", percent = 0 },
  { at_least = "48h", percent = 5 },
  { at_least = "24h", percent = 10 },
  { at_least = "0h", percent = 20 },
]
[set.change]
times = "once"
rounding = { step = 50, mode = "half_up" }
after_departure = "until_day_ends"
cheaper = "by_refund_tiers"
difference_percent_departed = 20
difference_minimum = 0                    # none is published
boarding_station = "kept"
destination = "free"
destination_at_least = "48h"
stain_at_least = "8d"
festival = "spring_festival"
tiers = [
  { at_least = "48h", percent = 0 },
  { to_day = "not_later", percent = 0 },
  { at_least = "24h", to_day = "later", base = "lower", percent = 5 },
  { at_least = "0h", to_day = "later", base = "lower", percent = 15 },
  { when = "after_departure", to_day = "not_later", percent = 0 },
  { when = "after_departure", to_day = "later", base = "lower", percent = 40 },
]

# Before: free of charge only from fifteen days on; a change cost nothing, after departure it was
# for another train of that day.
[[set]]
id = 1
name = "12306 before 2020-05-10"
valid_from = 2013-09-01
valid_until = 2020-05-09
[set.refund]
rounding = { step = 50, mode = "half_up" }
minimum = 200
eight_day_stain_percent = 5
festival_stain_percent = 20
tiers = [
  { at_least = "15d", percent = 0 },
  { at_least = "48h", percent = 5 },
  { at_least = "24h", percent = 10 },
  { at_least = "0h", percent = 20 },
]
[set.change]
times = "once"
rounding = { step = 50, mode = "half_up" }
after_departure = "until_day_ends"
cheaper = "by_refund_tiers"
difference_percent_departed = 20
boarding_station = "kept"
destination = "free"
destination_at_least = "48h"
stain_at_least = "15d"
festival = "spring_festival"
tiers = [
  { percent = 0 },
  { when = "after_departure", to_day = "not_later", percent = 0 },
]
)toml";

}  // namespace chepiao
