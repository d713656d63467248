#pragma once

// Three-way merges of the parts of a service: `base` is the source's last edition, `own` what the
// operator made of that, and `next` the source's new edition.

#include <optional>
#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// Nothing if both have changed the same time or the stations, or the result would run backwards.
std::optional<std::vector<call>> merge_calls(std::span<call const> base,
                                             std::span<call const> own,
                                             std::span<call const> next);

// The last day of a service that the operator has made to end before its source does.
std::optional<service_day> ended_on(calendar const& base, calendar const& own);

// `next` without the days, weekdays and ends that the operator took away.
calendar without_removed_days(calendar const& base,
                              calendar const& own,
                              calendar next,
                              service_day today);

}  // namespace chepiao
